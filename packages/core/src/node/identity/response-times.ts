import type { Clock } from '../../contracts/clock.js';

/** A longer response time counts as this many heartbeat intervals, so that a peer's long pause delays a start only briefly. */
const maxHeartbeats = 20;

/** How long each peer currently takes to respond. A slow response counts for twice as long as it took. */
export class ResponseTimes {
  readonly #slowest = new Map<string, { readonly tookMs: number; readonly until: number }>();
  readonly #clock: Pick<Clock, 'now'>;
  readonly #maxMs: number;

  constructor(clock: Pick<Clock, 'now'>, heartbeatIntervalMs: number) {
    this.#clock = clock;
    this.#maxMs = maxHeartbeats * heartbeatIntervalMs;
  }

  /** Call it when the response arrives. */
  record(peer: string, sentAt: number): void {
    const now = this.#clock.now();
    const tookMs = Math.min(now - sentAt, this.#maxMs);
    if (tookMs >= this.of(peer)) this.#slowest.set(peer, { tookMs, until: now + 2 * tookMs });
  }

  /** In milliseconds. It is 0 for a silent peer, which may be down and must be asked as soon as it is back. */
  of(peer: string): number {
    const slowest = this.#slowest.get(peer);
    return slowest !== undefined && this.#clock.now() < slowest.until ? slowest.tookMs : 0;
  }
}
