import { type ExactTime, epochMsOf, OptionRules } from '@raft/base/helpers';
import { lateLoad } from '@raft/base/internal';
import type { EncryptionKey } from '@raft/security';
import type { MachineSources } from './machines/client.js';
import { isInstance, machinesProblem } from './machines/source.js';
import type { PastState } from './replay-backup.js';

/** See {@link openBackup}. */
export interface OpenBackupOptions<M extends MachineSources> {
  /** The first entry that is left out: its index, as `raft history` prints it, or its time. */
  readonly before: number | ExactTime;
  /** The state machines beside the map, with the code that ran then. An instance is not allowed. */
  readonly machines?: M;
  /** The values that `backup.encryption_key` has had. */
  readonly keys?: readonly EncryptionKey[];
}

/** It needs the engine, which an application otherwise loads only in the member's thread. */
const loadReplay = lateLoad(() => import('./replay-backup.js'));

const rules = new OptionRules({
  call: 'openBackup',
  types: {
    before: 'unknown',
    machines: machinesProblem,
    keys: (keys) => (Array.isArray(keys) ? undefined : 'an array'),
  },
});

/**
 * Loads a past state into memory, from `backup.directory` or one of its history files. It needs no cluster.
 *
 * @throws {RaftError} `RAFT_VALIDATION` if the history lacks that state, and `RAFT_STATE_MACHINE_FAILED` if `machines`
 * replay it differently.
 */
export async function openBackup<M extends MachineSources = Record<never, never>>(
  path: string,
  options: OpenBackupOptions<M>,
): Promise<PastState<M>> {
  const { before, machines, keys } = rules.required(options);
  const target = typeof before === 'number' ? before : new Date(epochMsOf(before));
  if (!Number.isSafeInteger(Number(target))) throw rules.error('needs before: an index, or a Date');
  if (Object.values(machines ?? {}).some(isInstance)) {
    throw rules.error('would overwrite the state of an instance in machines: give its class');
  }
  return (await loadReplay()).replayBackup(path, target, machines, keys);
}
