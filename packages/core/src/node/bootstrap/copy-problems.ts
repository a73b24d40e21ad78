import { copyPage } from '../../util/advice.js';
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
      ? 'correct peers on every member'
      : `correct its own settings, where ${problems.join(' and ')}`;
  const moved = `If ${self} has moved, stop its former process, and ${fix}`;
  return `${cause}. ${copy}. ${moved}. Otherwise check that the members can connect to ${self}`;
}

/** The explanation for a running member whose messages are dropped, because a later boot of its data was admitted. */
export function supersededAdvice(self: string, ids: readonly string[]): string {
  const cause = `is ignored by ${ids.join(' and ')}, because another process has started as ${self} on these data or a copy of them`;
  return `${cause}: stop the process that should not run, keep the data of both, and see ${copyPage}`;
}
