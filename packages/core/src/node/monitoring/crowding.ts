import { crowdedVoters } from '@raft/base/internal';
import type { Replica } from '../../consensus/replica.js';
import type { MemberFacts } from '../membership/zones.js';

const lastingMs = 60_000;

/** Tracks how long a zone has had too many voters. Every member does, so that a new leader need not start over. */
export class Crowding {
  #since: number | null = null;

  constructor(
    private readonly replica: Replica,
    private readonly facts: MemberFacts,
  ) {}

  /** Called on every tick. */
  poll(now: number): void {
    this.#since = crowdedVoters(this.replica.configuration.voters, this.facts).length > 0 ? (this.#since ?? now) : null;
  }

  hasLasted(now: number): boolean {
    return this.#since !== null && now - this.#since >= lastingMs;
  }
}
