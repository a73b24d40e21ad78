import { backupAdvice, copyPage } from '../../util/advice.js';
import type { Copy } from './shared-ids.js';
import type { SilentMember } from './silent-members.js';

/**
 * The explanation for a node whose connections the members accept without an answer. It cannot tell whether it is a copy,
 * has moved, or is behind a firewall. `problems` are the entries that keep it from stating its address.
 */
export function unansweredAdvice(self: string, silent: readonly SilentMember[], problems: readonly string[]): string {
  const names = silent.map(({ id, place }) => `${id} (${place.address}:${place.port})`).join(' and ');
  const cause = `can connect to ${names}, but gets no answer: another process may run on these data, and get the answers`;
  const copy = `If these data are a copy, stop this process (see ${copyPage})`;
  const fix =
    problems.length === 0
      ? `then restart this one, or run updateNode('${self}') on a member`
      : `correct its own settings, where ${problems.join(' and ')}, and restart it`;
  const moved = `If ${self} has moved, stop its former process, ${fix}`;
  return `${cause}. ${copy}. ${moved}. Otherwise check that the members can connect to ${self}`;
}

/** The explanation for a node that misses a member, and does not take the process under that id for it. */
export function ignoredAdvice(self: string, { id, evidence, place }: Copy): string {
  const process = `the process that runs as ${id}${place === null ? '' : ` at ${place.address}:${place.port}`}`;
  const cause = `cannot reach ${id}, and ignores ${process}`;
  if (evidence === 'ranBeside') {
    const moved = `If ${id} has moved there, restart that process, or run updateNode('${id}')`;
    return `${cause}, because it may be a copy: if it is one, stop it, and start ${id} (see ${copyPage}). ${moved}`;
  }
  const test = `If that is a test system, stop it, give it a registry of its own, and start ${id}`;
  const join = `first ${backupAdvice(self)}, then stop ${self}, move its data directory aside, and add it to that cluster`;
  return `${cause}, because it belongs to another cluster, such as a restored or recovered one. ${test}. If that cluster has replaced this one, ${join}`;
}

/** The explanation for a running member whose messages are dropped, because a later boot of its data was admitted. */
export function supersededAdvice(self: string, ids: readonly string[]): string {
  const cause = `is ignored by ${ids.join(' and ')}, because another process has started as ${self} on these data or a copy of them`;
  return `${cause}: stop the process that should not run, keep the data of both, and see ${copyPage}`;
}
