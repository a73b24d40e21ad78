import type { Range, RangeChecksum } from '../loop/peer-payloads.js';
import type { ContextWith } from '../shared/shared-parts.js';
import type { Outcomes } from './outcomes.js';

const compareEveryMs = 1_000;
/** A difference is logged at most this often, because two versions may differ for as long as they run side by side. */
const logEveryMs = 600_000;

export interface OutcomeCheckParts extends ContextWith<'peerRpc' | 'applied'> {
  readonly outcomes: Outcomes;
}

/**
 * Compares the outcome of every command on a follower with that on its leader. A difference is only logged: it does not
 * prove that the states differ, nor say which member is wrong.
 */
export class OutcomeCheck {
  private comparedTo = 0;
  private nextAt = Number.NEGATIVE_INFINITY;
  private silentUntil = Number.NEGATIVE_INFINITY;

  constructor(private readonly parts: OutcomeCheckParts) {
    parts.peerRpc.on('results', (_, range: Range) => {
      const { from, to } = this.known(range);
      return { from, to, checksum: parts.outcomes.checksum(from, to) };
    });
  }

  poll(now: number): void {
    const { replica, peerRpc, applied, options } = this.parts;
    const { leader } = replica;
    if (!options.code.isApplications) return;
    if (leader === null || leader === replica.id || now < this.nextAt || applied.current <= this.comparedTo) return;
    this.nextAt = now + compareEveryMs;
    const range = this.known({ from: this.comparedTo + 1, to: applied.current });
    peerRpc.ask(leader, 'results', range, (theirs) => this.compare(leader, theirs, now));
  }

  private known({ from, to }: Range): Range {
    return { from: Math.max(from, this.parts.outcomes.first), to: Math.min(to, this.parts.applied.current) };
  }

  private compare(leader: string, { from, to, checksum }: RangeChecksum, now: number): void {
    const { outcomes, logger } = this.parts;
    this.comparedTo = Math.max(this.comparedTo, to);
    if (checksum === null || from < outcomes.first || now < this.silentUntil) return;
    if ((outcomes.checksum(from, to) ?? checksum) === checksum) return;
    this.silentUntil = now + logEveryMs;
    logger.error(
      { from, to, leader },
      `a command from entry ${from} to ${to} had another outcome here than on ${leader}, so their states may differ. The members run different code, or the state machine is not deterministic: see docs/guides/changing-a-state-machine.md#deploying-a-change`,
    );
  }
}
