const windowMs = 20_000;
/** The share of the window from which stalls are a finding. */
const leastShare = 1 / 4;

/**
 * Judges repeated stalls by the share of recent time that they took. The longest stall is left out of that share, so
 * that a single one is never a finding.
 */
export class LostTime {
  #stalls: { readonly ms: number; readonly endedAt: number }[] = [];

  /** A stall of `ms` has just ended. */
  add(ms: number, now: number): void {
    this.#stalls = [...this.#stalls.filter(({ endedAt }) => endedAt > now - windowMs), { ms, endedAt: now }];
  }

  /** Words such as `for 17 of the last 20 s, up to 900 ms at a time`; null if little time was lost. */
  describe(now: number): string | null {
    const recent = this.#stalls.filter(({ endedAt }) => endedAt > now - windowMs);
    const parts = recent.map(({ ms, endedAt }) => Math.min(ms, endedAt - (now - windowMs)));
    const totalMs = parts.reduce((sum, ms) => sum + ms, 0);
    if (totalMs - Math.max(0, ...parts) < leastShare * windowMs) return null;
    const longestMs = Math.round(Math.max(...recent.map(({ ms }) => ms)));
    const seconds = Math.round(Math.min(totalMs, windowMs) / 1_000);
    return `for ${seconds} of the last ${windowMs / 1_000} s, up to ${longestMs} ms at a time`;
  }
}
