import type { QuorumStatus } from '@raft/base';
import { memberOf } from '../../log/configuration.js';
import type { NodeContext } from '../context/context.js';
import { hasQuorum, silenceOf, statusOf } from '../loop/failure-detector.js';

export interface MemberEventsParts extends NodeContext {
  quorumStatus(): QuorumStatus;
}

/** Emits events when members fail or recover, and when the quorum is lost or regained. */
export class MemberEvents {
  private readonly failed = new Set<string>();
  private hadQuorum = false;
  private quorumSeenAt = Number.NEGATIVE_INFINITY;

  constructor(private readonly parts: MemberEventsParts) {}

  poll(now: number): void {
    this.checkQuorum(now);
    if (this.parts.replica.leadership !== null) this.checkMembers(now);
  }

  /** A pause of this node does not count towards the wait for a leader. */
  paused(ms: number): void {
    this.quorumSeenAt += ms;
  }

  /**
   * Emits an event when the quorum is lost or regained. A leader reports a loss at once, because it knows which members
   * are unresponsive. Other nodes only notice a missing leader, which also happens in every election, so they first
   * wait for an election timeout.
   */
  private checkQuorum(now: number): void {
    const { replica, emitter, logger, quorumStatus } = this.parts;
    // A new member receives from the leader before it has a configuration, and so before it can count voters.
    if (replica.configuration.voters.length === 0) return;
    const has = hasQuorum(replica, now);
    if (has) this.quorumSeenAt = now;
    if (has === this.hadQuorum) return;
    const graceMs = replica.leadership === null ? replica.options.electionTimeoutMaxMs : 0;
    if (!has && now - this.quorumSeenAt < graceMs) return;
    this.hadQuorum = has;
    const status = quorumStatus();
    if (has) emitter.emit('cluster.quorum.achieved', status);
    else {
      logger.error(
        { ...status },
        'this member has no contact with a quorum and cannot serve: check its network and the other members',
      );
      emitter.emit('cluster.quorum.lost', status);
    }
  }

  private checkMembers(now: number): void {
    const { replica, emitter, logger } = this.parts;
    for (const id of this.failed) if (!memberOf(replica.configuration, id)) this.failed.delete(id);
    for (const id of replica.others()) {
      const status = statusOf(replica, id, now);
      if (status === 'failed' && !this.failed.has(id)) {
        this.failed.add(id);
        const silentMs = Math.round(silenceOf(replica, id, now)!);
        logger.warn({ peer: id, silentMs }, 'this leader has lost contact with a member');
        emitter.emit('node.failed', { nodeId: id, error: `no contact for ${silentMs} ms` });
      } else if (status === 'active' && this.failed.delete(id)) {
        logger.info({ peer: id }, 'a member is reachable again');
        emitter.emit('node.recovered', { nodeId: id });
      }
    }
  }
}
