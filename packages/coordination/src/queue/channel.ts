import { type ApplyOptions, RaftError, type ReadOptions, type ReadResult } from '@raft/core';
import type { KvQueueAction, KvQueueQuery, KvQueueResult, KvTxn } from '@raft/kv';
import { type Kv, prefixOf } from '../keys.js';
import { withSignal } from '../waiting.js';

/** The application version of the map from which its state machine hands out jobs. */
const queueVersion = 3;

/** The clients whose cluster is known to have that version. */
const upgraded = new WeakSet<Kv>();

/** What a member answers that does not know a step or a query, or that must not use it yet. */
export function mayBeTooOld(error: unknown): boolean {
  const codes: readonly string[] = ['RAFT_UNSUPPORTED_VERSION', 'RAFT_INVALID_COMMAND', 'RAFT_COMMAND_REJECTED'];
  return error instanceof RaftError && codes.includes(error.code);
}

/** A transaction with the conditions and steps that the public types leave out. */
export interface QueueTxn {
  readonly if?: readonly object[];
  readonly then: readonly object[];
  readonly else?: readonly object[];
}

export interface Sent {
  readonly ok: boolean;
  readonly results: readonly KvQueueResult[];
  readonly index: number;
}

/** The way to one queue in the map's state machine. */
export class Channel {
  readonly prefix: string;

  constructor(
    readonly kv: Kv,
    readonly name: string,
  ) {
    this.prefix = prefixOf('queue', name);
  }

  get isUpgraded(): boolean {
    return upgraded.has(this.kv);
  }

  /** Whether workers have to claim jobs with plain transactions. A cluster at version 1 is new, and about to rise. */
  async isVersion2(signal?: AbortSignal): Promise<boolean> {
    return !this.isUpgraded && (await versionOf(this.kv, withSignal(signal))) === 2;
  }

  step(action: KvQueueAction): object {
    return { type: 'queue', queue: this.name, ...action };
  }

  /** `what` names the call for the error of a cluster that is too old. */
  async send(what: string, txn: QueueTxn, options?: ApplyOptions): Promise<Sent> {
    try {
      const sent = await this.kv.txn(txn as KvTxn<never>, options);
      upgraded.add(this.kv);
      return sent as Sent;
    } catch (error) {
      throw await explained(this.kv, what, error);
    }
  }

  async run(what: string, action: KvQueueAction, options?: ApplyOptions): Promise<KvQueueResult> {
    return (await this.send(what, { then: [this.step(action)] }, options)).results[0]!;
  }
}

export async function readQueue<A>(
  kv: Kv,
  what: string,
  query: KvQueueQuery,
  options?: ReadOptions,
): Promise<ReadResult<A>> {
  try {
    return await kv.forQueues.read<A>(query, options);
  } catch (error) {
    throw await explained(kv, what, error);
  }
}

/** It asks instead of trying a command, which would hold up the node's other writes while a member is down for its upgrade. */
async function versionOf(kv: Kv, options: ReadOptions): Promise<number> {
  try {
    const { value: version } = await kv.forQueues.read<number>({ read: 'version' }, options);
    if (version >= queueVersion) upgraded.add(kv);
    return version;
  } catch (error) {
    if (mayBeTooOld(error)) return 2;
    throw error;
  }
}

async function explained(kv: Kv, what: string, error: unknown): Promise<unknown> {
  if (!mayBeTooOld(error) || upgraded.has(kv)) return error;
  const { code, details } = error as RaftError;
  const isTooOld =
    code === 'RAFT_UNSUPPORTED_VERSION' || (await versionOf(kv, {}).catch(() => queueVersion)) < queueVersion;
  if (!isTooOld) return error;
  const message = `${what} needs application version ${queueVersion} of the map, which the cluster does not have yet; nothing was changed. Upgrade @raft/kv on every member, and start those that are down`;
  return new RaftError('RAFT_UNSUPPORTED_VERSION', message, {
    cause: error,
    details: { ...details, version: queueVersion },
  });
}
