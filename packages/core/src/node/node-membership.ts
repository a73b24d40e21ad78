import type {
  AddNodeOptions,
  CallOptions,
  MembershipOptions,
  MembershipResult,
  NewMember,
  ReachOptions,
  TransferOptions,
  TransferResult,
} from '@raft/base';
import { RaftError } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import { checkSignal, plainCopy, shownNumber } from '@raft/base/internal';
import type { Routing } from './leadership/leader-rpc.js';
import { deposes } from './leadership/rpc-methods.js';
import type { LeaderArguments, LeaderMethod, LeaderResult, MembershipMethod } from './loop/peer-methods.js';
import { timeoutOf } from './loop/pending-calls.js';
import { ReportingNode } from './node-status.js';

/** The part of `RaftNode` that changes the membership and transfers leadership. */
export abstract class ManagingNode extends ReportingNode {
  /**
   * Adds a node that runs at this address, from any member. It joins as a learner, catches up, and is then promoted unless `learner` is true.
   * Resolves when that is committed or, at `maxVoters`, when it is ready for a vote. For an existing member at this address, it only updates whether a learner is to be
   * promoted.
   *
   * @example
   * ```ts
   * // The node d already runs, with empty storage.
   * await node.addNode('d', '10.0.0.4', 7000, { timeoutMs: 60_000 });
   * ```
   */
  addNode(id: string, address: string, port: number, options?: AddNodeOptions): Promise<MembershipResult> {
    const { learner = false, metadata } = options ?? {};
    const member = copyOf({ id, address, port, learner, ...(metadata !== undefined && { metadata }) });
    return this.change('addNode', { member, ...waiting(options) }, options);
  }

  /**
   * Removes a member, from any node; it may be the leader. Once this resolves the member may be shut down, since a
   * removed leader has stepped down by then. Removing a non-member does nothing.
   */
  removeNode(id: string, options?: MembershipOptions): Promise<MembershipResult> {
    return this.change('removeNode', { id, ...expected(options) }, options);
  }

  /** Promotes a learner to voter once it has caught up. If it has not by the deadline, it stays a learner. */
  promoteNode(id: string, options?: ReachOptions): Promise<MembershipResult> {
    return this.change('promoteNode', { id, ...waiting(options) }, options);
  }

  /** Demotes a voter to learner. */
  demoteNode(id: string, options?: MembershipOptions): Promise<MembershipResult> {
    return this.change('demoteNode', { id, ...expected(options) }, options);
  }

  /** Changes a member's address. `port` defaults to the current one. */
  updateNode(id: string, address: string, port?: number, options?: MembershipOptions): Promise<MembershipResult> {
    const place = port === undefined ? { address } : { address, port };
    return this.change('updateNode', { id, ...place, ...expected(options) }, options);
  }

  /**
   * Adds the new members as learners. Once they have caught up, one joint change promotes them and removes the others,
   * so both the old and the new majority hold throughout.
   */
  replaceNodes(
    changes: { readonly add?: readonly NewMember[]; readonly remove?: readonly string[] },
    options?: ReachOptions,
  ): Promise<MembershipResult> {
    const { add = [], remove: ids = [] } = changes ?? { add: null };
    const remove = typeof ids === 'string' ? [ids] : ids;
    if (!Array.isArray(add) || !Array.isArray(remove)) {
      const message = 'replaceNodes takes { add, remove }: a list of { id, address, port }, and a list of ids';
      return Promise.reject(invalidArgument(message));
    }
    const lists = { add: Array.from(add, copyOf), remove: [...remove] };
    return this.change('replaceNodes', { ...lists, ...waiting(options) }, options);
  }

  /**
   * Replaces a member's storage after a lost disk. One change demotes it and allows a node with empty storage to start
   * under its id, at `address` and `port` if given. Resolves when that node has caught up and, below `maxVoters`, votes again.
   * If it is not reached within `reachTimeoutMs`, resolves with `pending: true`: start it then, and it catches up. For a
   * member that is to stay a learner, resolves as soon as the reset is committed.
   */
  async replaceNode(id: string, address?: string, port?: number, options?: ReachOptions): Promise<MembershipResult> {
    const place = { ...(address !== undefined && { address }), ...(port !== undefined && { port }) };
    try {
      return await this.change('replaceNode', { id, ...place, ...waiting(options) }, options);
    } catch (error) {
      // The reset is committed before the leader waits for the node, so one that is not running yet is no failure.
      if (!(error instanceof RaftError && error.code === 'RAFT_CATCH_UP_TIMEOUT' && error.details.reached === false))
        throw error;
      const { index, configuration } = this.configuration();
      if (!configuration.members.some((member) => member.id === id)) throw error;
      return { index, pending: true };
    }
  }

  /** Transfers leadership to `target`, or to the most up-to-date voter. Resolves when the new leader is known. */
  async transferLeadership(target?: string, options?: TransferOptions): Promise<TransferResult> {
    const expectedLeader = options?.expectedLeader;
    if (expectedLeader !== undefined && typeof expectedLeader !== 'string') {
      throw invalidArgument('the expected leader must be the id of a member');
    }
    const routing = { repeatable: false, expectedLeader };
    return await this.callLeader('transferLeadership', { target: target ?? null }, routing, options);
  }

  /** Like `transferLeadership()` without a target, but only on the leader itself. */
  async stepDown(options?: CallOptions): Promise<TransferResult> {
    const { transfers, tasks } = this.parts.lifecycle.running().leaderService;
    const timeoutMs = timeoutOf(options, this.parts.options.membershipTimeoutMs);
    const signal = options?.signal;
    if (signal) checkSignal(signal);
    if (signal?.aborted) throw signal.reason;
    return tasks.exemptCaller(() => transfers.transfer(null, timeoutMs, signal ? { signal } : {}));
  }

  private async change<M extends MembershipMethod>(
    method: M,
    args: LeaderArguments<M>,
    options: MembershipOptions | undefined,
  ): Promise<MembershipResult> {
    const expectedIndex: unknown = options?.expectedIndex;
    if (expectedIndex !== undefined && typeof expectedIndex !== 'number') {
      const message = `expectedIndex ${shownNumber(expectedIndex)} must be a number, such as the index of configuration()`;
      throw new RaftError('RAFT_CONFIG_MISMATCH', message);
    }
    if (options?.dryRun === true) {
      return plainCopy(await this.callLeader('checkChange', { method, args }, { repeatable: true }, options));
    }
    if (method === 'addNode') this.parts.lifecycle.running().bootstrapper.restoredStart.choose();
    const repeatable = expectedIndex === undefined;
    return plainCopy(await this.callLeader(method, args, { repeatable }, options));
  }

  /** @internal */
  protected async callLeader<M extends LeaderMethod>(
    method: M,
    args: LeaderArguments<M>,
    routing: Routing,
    options: CallOptions | undefined,
  ): Promise<LeaderResult<M>> {
    const timeoutMs = timeoutOf(options, this.parts.options.membershipTimeoutMs);
    const { calls, tasks } = this.parts.lifecycle.running().leaderService;
    const call = (): Promise<LeaderResult<M>> => calls.call(method, args, { timeoutMs, ...routing }, options);
    return deposes(this.nodeId, method, args) ? tasks.exemptCaller(call) : call();
  }
}

/**
 * Copies the member, because the request is sent later and the caller may modify its object meanwhile. Validation is
 * left to the leader.
 */
function copyOf(member: NewMember): NewMember {
  const { id, address, port, learner, metadata } = Object(member);
  const isObject = typeof metadata === 'object' && metadata !== null && !Array.isArray(metadata);
  return { id, address, port, learner, metadata: isObject ? { ...metadata } : metadata };
}

function expected(options: MembershipOptions | undefined): { readonly expectedIndex?: number } {
  return options?.expectedIndex === undefined ? {} : { expectedIndex: options.expectedIndex };
}

const defaultReachTimeoutMs = 5_000;

function waiting(options: ReachOptions | undefined): Pick<ReachOptions, 'expectedIndex' | 'reachTimeoutMs'> {
  const reachTimeoutMs = options?.reachTimeoutMs ?? options?.timeoutMs ?? defaultReachTimeoutMs;
  // Arguments travel as JSON, which has no Infinity.
  return { ...expected(options), ...(Number.isFinite(reachTimeoutMs) && { reachTimeoutMs }) };
}
