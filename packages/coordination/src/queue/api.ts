import { type ApplyOptions, RaftError, type ReadOptions, type ReadResult } from '@raft/core';
import type { KvQueueAction, KvQueueQuery, KvQueueResult } from '@raft/kv';
import {
  isJobId,
  mayBeTooOld,
  type QueueStep,
  type QueueTxn,
  type QueueTxnResult,
  queueVersionOf,
  readVersion,
  since,
  supports,
} from '@raft/kv/internal';
import { type Kv, prefixOf } from '../keys.js';
import { commandsWith } from '../options.js';
import { withSignal } from '../waiting.js';

/** Sends the commands of one queue to the map. */
export class QueueApi {
  readonly prefix: string;

  constructor(
    readonly kv: Kv,
    readonly name: string,
  ) {
    this.prefix = prefixOf('queue', name);
  }

  /** Whether the state machine is known to assign the jobs. */
  get isUpgraded(): boolean {
    return supports(this.kv, 'assignedJobs');
  }

  /**
   * Whether the cluster is at application version 2, where workers have to claim jobs with plain transactions. Version
   * 1 does not count, because such a cluster is new and about to upgrade itself.
   */
  async isVersion2(signal?: AbortSignal): Promise<boolean> {
    return !this.isUpgraded && (await readVersion(this.kv, withSignal(signal))) === since.transactions;
  }

  step(action: KvQueueAction): QueueStep {
    return { type: 'queue', queue: this.name, ...action };
  }

  /**
   * Sends a transaction. `what` names the operation in the error message if the cluster's application version is too
   * low.
   */
  async send(what: string, txn: QueueTxn, options?: ApplyOptions): Promise<QueueTxnResult> {
    const commands = commandsWith(this.kv, 'queueTxn');
    try {
      return await commands.queueTxn(txn, options);
    } catch (error) {
      throw await explained(this.kv, what, error, neededBy(txn));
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
  const commands = commandsWith(kv, 'readQueue');
  try {
    return await commands.readQueue<A>(query, options);
  } catch (error) {
    throw await explained(kv, what, error, neededToRead(query));
  }
}

function neededBy({ then }: QueueTxn): number {
  return Math.max(
    since.transactions,
    ...then.filter((step) => 'queue' in Object(step)).map((step) => queueVersionOf(step)),
  );
}

function neededToRead(query: KvQueueQuery): number {
  const isNew = /^(completed|schedules?)$/.test('state' in query ? query.state : query.read);
  return isNew || ('id' in query && !isJobId(query.id)) ? since.jobRecords : since.queues;
}

async function explained(kv: Kv, what: string, error: unknown, needed: number): Promise<unknown> {
  if (!mayBeTooOld(error) || supports(kv, needed)) return error;
  const cause = error as RaftError;
  const isTooOld = cause.code === 'RAFT_UNSUPPORTED_VERSION' || (await readVersion(kv).catch(() => needed)) < needed;
  return isTooOld ? tooOld(what, needed, cause) : error;
}

export function tooOld(what: string, version: number, cause?: RaftError): RaftError {
  const message = `${what} needs application version ${version} of the map, which the cluster does not have yet; nothing was changed. Upgrade @raft/kv on every member, and start those that are down`;
  return new RaftError('RAFT_UNSUPPORTED_VERSION', message, { cause, details: { ...cause?.details, version } });
}
