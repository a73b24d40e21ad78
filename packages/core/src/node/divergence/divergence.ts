import { RaftError } from '@raft/base';
import { wholeMachine } from '@raft/base/internal';
import { replaceAdvice } from '../../util/advice.js';
import type { NodeContext } from '../context/context.js';
import type { ReplayGuard } from './replay-guard.js';

export const divergenceManual = 'docs/guides/changing-a-state-machine.md#members-that-differ';

export interface DivergenceParts extends NodeContext {
  readonly replayGuard: Pick<ReplayGuard, 'diverged'> | null;
}

/**
 * Stops a node whose application state differs from that of the majority. `right` lists the members of that majority.
 */
export function stopDiverged(
  { replica, options, replayGuard, onFailure }: DivergenceParts,
  { machines, index, right }: { machines: readonly string[]; index: number; right: readonly string[] },
): void {
  const names = machines.map((part) => options.code.describe(part)).join(' and ');
  const others = right.join(', ');
  const what = `the state of node '${replica.id}' differs from that of ${others} at entry ${index}, in ${names}`;
  const why = 'Most likely a deploy has changed a handler without a new version; otherwise one is not deterministic';
  const repair = replayGuard === null ? `. ${replaceAdvice(replica.id)}` : ': it then replaces its state by theirs';
  const next = `Keep ${others} running, and start this node with the code that they have${repair}`;
  replayGuard?.diverged();
  const details = { index, part: 'state', right, machines: machines.filter((part) => part !== wholeMachine) };
  onFailure(
    new RaftError('RAFT_STATE_MACHINE_FAILED', `${what}. ${why}. ${next}. See ${divergenceManual}`, { details }),
  );
}

/** The value that at least `enough` members have, and their ids. */
export function agreeing<T>(found: ReadonlyMap<string, T>, enough: number): { value: T; ids: string[] } | null {
  for (const value of new Set(found.values())) {
    const ids = [...found].filter(([, theirs]) => theirs === value).map(([id]) => id);
    if (ids.length >= enough) return { value, ids: ids.sort() };
  }
  return null;
}
