import { RaftError } from '@raft/base';
import { majority } from '../../consensus/state/quorum.js';
import type { Digests } from '../loop/peer-payloads.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { agreeing, type DivergenceParts, stopDiverged } from './divergence.js';
import type { ReplayGuard } from './replay-guard.js';

/**
 * How long to wait before asking a member for its state digests again, if it has not yet applied the entry at which
 * they are compared.
 */
const askAgainMs = 20;

export interface CatchUpCheckParts extends DivergenceParts, ContextWith<'peerRpc' | 'conditions'> {
  readonly replayGuard: ReplayGuard | null;
}

/**
 * Compares a node's state with the voters' right after it has caught up. After a deploy, the node may have applied
 * the missed entries with other code than the voters did. The periodic comparison would find the difference only after
 * the node has served its state, or has passed it on in a snapshot.
 */
export class CatchUpCheck {
  constructor(private readonly parts: CatchUpCheckParts) {
    parts.peerRpc.on('digests', (_, index: number) => parts.replayGuard?.digestsAt(index));
  }

  /**
   * Compares this node's state with the voters', and stops the node if a majority has a different state.
   * `digestBarrier` commits a barrier at which every member keeps its digests, and resolves to its index once this node
   * has applied it.
   */
  async run(digestBarrier: () => Promise<number>): Promise<void> {
    const { replica, replayGuard } = this.parts;
    const { voters } = replica.configuration;
    const others = voters.filter((id) => id !== replica.id);
    const enough = majority(voters.length);
    if (replayGuard === null || replayGuard.lastCallIndex <= replayGuard.checksThrough) return;
    if (others.length < enough) return;
    // Without a leader, no digests are kept and this check is skipped. The periodic comparison still runs.
    const index = await digestBarrier().catch(() => 0);
    const ours = replayGuard.digestsAt(index);
    if (ours === undefined || Object.keys(ours).length === 0) return;
    const theirs = await this.collect(others, index, ours, others.length - enough + 1);
    for (const [part, digest] of Object.entries(ours)) {
      const agreed = agreeing(new Map([...theirs].map(([id, digests]) => [id, digests[part]])), enough);
      if (agreed?.value === undefined || agreed.value === digest) continue;
      return stopDiverged(this.parts, { machines: [part], index, right: agreed.ids });
    }
  }

  /**
   * Asks the members for their digests at `index`. Stops once `equalSuffice` of them match this node's, since no
   * majority can then differ.
   */
  private async collect(
    members: readonly string[],
    index: number,
    ours: Digests,
    equalSuffice: number,
  ): Promise<ReadonlyMap<string, Digests>> {
    const { peerRpc, conditions, clock, options } = this.parts;
    const found = new Map<string, Digests>();
    let isOver = false;
    const ask = (id: string): void => {
      const answered = (digests: Digests | null): void => {
        if (digests !== null) found.set(id, digests);
        else if (!isOver) clock.setTimer(() => ask(id), askAgainMs);
        conditions.poll();
      };
      peerRpc.ask(id, 'digests', index, answered);
    };
    for (const id of members) ask(id);
    const isEqual = (digests: Digests): boolean => JSON.stringify(digests) === JSON.stringify(ours);
    const isDone = (): boolean =>
      found.size === members.length || [...found.values()].filter(isEqual).length >= equalSuffice;
    const late = (): RaftError => new RaftError('RAFT_TIMEOUT', 'not every member has sent its digests');
    await conditions.until(isDone, late, options.electionTimeoutMinMs).catch(() => {});
    isOver = true;
    return found;
  }
}
