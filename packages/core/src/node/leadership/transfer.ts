import { type CallOptions, RaftError, TimeoutError, type TransferResult } from '@raft/base';
import { shown } from '@raft/base/internal';
import { checkTransfer, type TransferOutcome, type TransferRejection } from '../../consensus/rules/transfer.js';
import { notLeader } from '../loop/error-factories.js';
import type { ContextWith } from '../shared/shared-parts.js';
import type { TaskDrain } from './task-drain.js';

export interface TransfersParts extends ContextWith<'driver' | 'conditions'> {
  readonly taskDrain: Pick<TaskDrain, 'before'>;
  /** The members that have `yieldLeadership`, if another voter could take over. */
  yielding(now: number): readonly string[];
}

interface TransferOptions extends CallOptions {
  /** Without a target, members that have `yieldLeadership` are as good as any other. */
  readonly isLastResort?: boolean;
}

/** Transfers leadership to another voter. Runs on the leader, and resolves when the new leader is known. */
export class Transfers {
  private failure: RaftError | null = null;

  constructor(private readonly parts: TransfersParts) {}

  /** Consensus has aborted a transfer. */
  failed(target: string, reason: 'timeout' | 'notVoter'): void {
    const why = reason === 'timeout' ? 'it did not take over in time' : 'it is no longer a voter';
    this.failure = new RaftError('RAFT_TRANSFER_FAILED', `leadership was not transferred to ${target}: ${why}`);
  }

  /**
   * Transfers leadership to `target`, or to the most up-to-date voter if it is null. The `onLeadership` tasks are ended
   * first, unless the request is rejected or names this node.
   */
  transfer(target: string | null, timeoutMs: number, options?: CallOptions): Promise<TransferResult> {
    const { replica, taskDrain } = this.parts;
    const outcome = checkTransfer(replica, target);
    if (!outcome.accepted) return Promise.reject(this.rejection(outcome.reason, target));
    if (outcome.target === replica.id) return this.transferNow(target, timeoutMs, options);
    return taskDrain.before((leftMs, call) => this.transferNow(target, leftMs, call), timeoutMs, options);
  }

  /** Like `transfer`, but starts at once, without waiting for the `onLeadership` tasks to end. */
  async transferNow(target: string | null, timeoutMs: number, options?: TransferOptions): Promise<TransferResult> {
    const { replica, conditions, emitter } = this.parts;
    this.failure = null;
    const outcome = this.begin(target, options?.isLastResort === true);
    if (outcome === undefined) throw notLeader(replica);
    if (!outcome.accepted) throw this.rejection(outcome.reason, target);
    const wanted = outcome.target;
    if (wanted === replica.id) return { leader: wanted, term: replica.term };
    const { leadership } = replica;
    const isDone = (): boolean => {
      if (replica.leader === wanted) return true;
      if (this.failure !== null) throw this.failure;
      if (replica.leader === null || replica.leadership === leadership) return false;
      const message = `leadership was not transferred to ${wanted}: ${replica.leader} won the election`;
      throw new RaftError('RAFT_TRANSFER_FAILED', message);
    };
    const late = (): RaftError =>
      new RaftError(
        'RAFT_TRANSFER_FAILED',
        `${wanted} did not become leader before the deadline; check the current leader`,
      );
    await conditions.until(isDone, late, timeoutMs, options).catch((error: unknown) => {
      if (error !== options?.signal?.reason) throw error;
      const message = `the call was aborted after the transfer to ${wanted} started; it may still become leader`;
      throw new TimeoutError(message, { indeterminate: true, cause: error });
    });
    emitter.emit('leader.transfer', { from: replica.id, to: wanted });
    return { leader: wanted, term: replica.term };
  }

  private begin(target: string | null, isLastResort: boolean): TransferOutcome | undefined {
    const { replica, driver, yielding } = this.parts;
    let outcome: TransferOutcome | undefined;
    driver.input(() => {
      const time = driver.time();
      const lowOnDisk = replica.avoidedLeaders;
      const avoided = target === null && !isLastResort ? yielding(time.now) : [];
      if (avoided.length > 0) replica.avoidAsLeaders([...lowOnDisk, ...avoided]);
      outcome = replica.transferLeadership(target, time);
      if (avoided.length > 0) replica.avoidAsLeaders(lowOnDisk);
    });
    return outcome;
  }

  private rejection(reason: TransferRejection, target: string | null): RaftError {
    switch (reason) {
      case 'notLeader':
        return notLeader(this.parts.replica);
      case 'notVoter': {
        const members = this.parts.replica.configuration.members.map(({ id }) => id);
        if (target !== null && members.includes(target)) {
          return new RaftError(
            'RAFT_TRANSFER_FAILED',
            `'${target}' is a learner and cannot be the leader; promote it first`,
          );
        }
        return new RaftError(
          'RAFT_PEER_NOT_FOUND',
          `'${shown(target)}' is not a member; the members are ${members.join(', ')}`,
        );
      }
      case 'inProgress':
        return new RaftError('RAFT_TRANSFER_IN_PROGRESS', 'leadership is being transferred to another node already');
      case 'noOther':
        return new RaftError('RAFT_INSUFFICIENT_PEERS', 'this node is the only voter: add another one first');
      case 'noneHeard':
        return new RaftError(
          'RAFT_NO_AVAILABLE_PEERS',
          'no other voter is reachable to become leader: bring one back first',
        );
    }
  }
}
