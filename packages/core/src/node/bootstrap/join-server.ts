import { type NewMember, RaftError } from '@raft/base';
import type { EventListener } from '@raft/base/internal';
import { isSameEpoch } from '../../consensus/rules/cluster-epoch.js';
import type { PeerIdentity } from '../../consensus/state/peer-identity.js';
import { memberOf } from '../../log/configuration.js';
import { sourceOf } from '../../log/origin.js';
import { backupAdvice } from '../../util/advice.js';
import type { LeaderRpc } from '../leadership/leader-rpc.js';
import { statusOf } from '../loop/failure-detector.js';
import { originOf } from '../loop/own-cluster.js';
import type { JoinRequest, JoinResponse, Place, RejoinRequest } from '../loop/peer-payloads.js';
import type { AutomaticChanges } from '../membership/automatic-changes.js';
import { planReset } from '../membership/changes.js';
import type { ContextWith } from '../shared/shared-parts.js';

export interface JoinServerParts extends ContextWith<'peerRpc' | 'peers'> {
  readonly automaticChanges: AutomaticChanges;
  readonly leaderRpc: LeaderRpc;
}

/**
 * Handles the requests of `JoinClient`, whatever the options of this node are. Each handler resolves with the reason for a
 * rejection, or with an empty string.
 */
export class JoinServer {
  readonly #parts: JoinServerParts;

  constructor(parts: JoinServerParts) {
    const { peerRpc, replica } = parts;
    this.#parts = parts;
    peerRpc.on('join', ({ id }, request) => responseOf(this.#join(id, request)));
    peerRpc.on('enlist', ({ id }, place) => responseOf(this.#enlist(id, place)));
    peerRpc.on('rejoin', async (from, request) =>
      replica.leadership === null ? null : await responseOf(this.#rejoin(from, request)),
    );
  }

  /** A registry or a backup vouches for the node. Any member forwards the request to the leader. */
  async #join(id: string, { address, port, source }: JoinRequest): Promise<string> {
    const { replica, leaderRpc, options } = this.#parts;
    const isRestored = source === sourceOf(replica.configuration.origin);
    if (!isRestored && replica.wasRemoved(id)) {
      return `node '${id}' was removed from this cluster; run addNode('${id}') to add it again`;
    }
    const limits = { timeoutMs: options.membershipTimeoutMs, repeatable: true };
    await leaderRpc.call('addNode', { member: { id, address, port }, ...(isRestored && { isRestored }) }, limits);
    return '';
  }

  /** Nothing vouches for the node, so the leader checks the request: see `planJoin`. */
  async #enlist(id: string, { address, port }: Place): Promise<string> {
    const { leaderRpc, options } = this.#parts;
    const limits = { timeoutMs: options.electionTimeoutMaxMs, repeatable: true };
    await leaderRpc.call('addJoiner', { id, address, port }, limits);
    return '';
  }

  /**
   * The cluster may know the id already. The leader does what an operator would: `addNode` for a new or removed id, and
   * `replaceNode` for a member that has lost its storage. Both make the node a learner, so it never votes under its former
   * incarnation.
   */
  async #rejoin({ id, incarnation }: PeerIdentity, request: RejoinRequest): Promise<string> {
    const { address, port, data, learner } = request;
    const { replica, options, peers } = this.#parts;
    const member = memberOf(replica.configuration, id);
    if (member !== undefined && [incarnation, ''].includes(member.incarnation)) return '';
    if (data !== null && (data.origin !== originOf(replica) || !isSameEpoch(data.term, replica.term))) {
      return `node '${id}' has the data of another cluster: first ${backupAdvice('it')}, then start it with its own data, or with empty storage`;
    }
    if (member !== undefined || replica.wasRemoved(id)) {
      const call = `${member === undefined ? 'addNode' : 'replaceNode'}('${id}')`;
      if (options.autoRejoin !== true) return `autoRejoin is off on the leader ${replica.id}: run ${call}`;
      if (!peers.registry?.find(id)) return `the leader ${replica.id} does not find '${id}' in the registry`;
    }
    if (member !== undefined) {
      return data === null ? this.#replace(id, { address, port }) : `member '${id}' has other data than this node`;
    }
    await this.#addUntilLeft({ id, address, port, ...(learner === true && { learner }) });
    return '';
  }

  /**
   * Adds the node as a member. The `addNode` request stays pending until the node is promoted. It is aborted if the
   * node leaves before that, because a retry under the next leader would add the node again.
   */
  async #addUntilLeft(member: NewMember): Promise<void> {
    const { leaderRpc, options, emitter } = this.#parts;
    const left = new AbortController();
    const onLeft: EventListener<'node.left'> = ({ data }) => {
      if (data.nodeId === member.id) left.abort();
    };
    emitter.on('node.left', onLeft);
    try {
      const limits = { timeoutMs: options.membershipTimeoutMs, repeatable: true };
      await leaderRpc.call('addNode', { member }, limits, { signal: left.signal });
    } catch (error) {
      if (!left.signal.aborted) throw error;
    } finally {
      emitter.off('node.left', onLeft);
    }
  }

  async #replace(id: string, place: Place): Promise<string> {
    const { replica, clock, logger, automaticChanges } = this.#parts;
    // Replace only a failed member, so that a second process with the same id cannot demote a running voter.
    const hasFailed = (): boolean => statusOf(replica, id, clock.now()) === 'failed';
    if (!hasFailed()) {
      return `member '${id}' was recently running with its data; it is replaced once it counts as failed`;
    }
    if (!(await automaticChanges.attempt(planReset(id, place), hasFailed))) {
      return 'the membership cannot be changed at the moment';
    }
    logger.warn({ peer: id }, 'a member has lost its storage, and is replaced by an empty learner');
    return '';
  }
}

async function responseOf(refusal: Promise<string>): Promise<JoinResponse> {
  try {
    return { refusal: await refusal };
  } catch (error) {
    return { refusal: RaftError.from(error).message };
  }
}
