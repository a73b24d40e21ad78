import { type ApplyOptions, RaftError, type ReadOptions, type ReadResult } from '@raft/core';
import type { KvQueueAction, KvQueueQuery, KvQueueResult } from '@raft/kv';
import { mayBeTooOld, type QueueStep, type QueueTxn, type QueueTxnResult } from '@raft/kv/internal';
import { type Kv, prefixOf } from '../keys.js';
import { withSignal } from '../waiting.js';

/** The application version of the map from which its state machine hands out jobs. */
const queueVersion = 3;

/** The clients whose cluster is known to have that version. */
const upgraded = new WeakSet<Kv>();

/** The way to one queue in the map's state machine. */
export class QueueApi {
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

  step(action: KvQueueAction): QueueStep {
    return { type: 'queue', queue: this.name, ...action };
  }

  /** `what` names the call for the error of a cluster that is too old. */
  async send(what: string, txn: QueueTxn, options?: ApplyOptions): Promise<QueueTxnResult> {
    try {
      const sent = await this.kv.commands.queueTxn(txn, options);
      upgraded.add(this.kv);
      return sent;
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
    return await kv.commands.readQueue<A>(query, options);
  } catch (error) {
    throw await explained(kv, what, error);
  }
}

async function versionOf(kv: Kv, options: ReadOptions): Promise<number> {
  const version = await kv.commands.version(options);
  if (version >= queueVersion) upgraded.add(kv);
  return version;
}

async function explained(kv: Kv, what: string, error: unknown): Promise<unknown> {
  if (!mayBeTooOld(error) || upgraded.has(kv)) return error;
  const cause = error as RaftError;
  const isTooOld =
    cause.code === 'RAFT_UNSUPPORTED_VERSION' || (await versionOf(kv, {}).catch(() => queueVersion)) < queueVersion;
  return isTooOld ? tooOld(what, cause) : error;
}

export function tooOld(what: string, cause?: RaftError): RaftError {
  const message = `${what} needs application version ${queueVersion} of the map, which the cluster does not have yet; nothing was changed. Upgrade @raft/kv on every member, and start those that are down`;
  return new RaftError('RAFT_UNSUPPORTED_VERSION', message, {
    cause,
    details: { ...cause?.details, version: queueVersion },
  });
}
