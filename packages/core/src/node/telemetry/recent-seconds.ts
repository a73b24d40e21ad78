/** The period over which slowness is judged. */
export const recentSeconds = 10;

/** Sums amounts by the second, for the last `recentSeconds`. */
export class RecentSeconds {
  #sums: { readonly second: number; sum: number }[] = [];

  add(amount: number, now: number): void {
    const second = Math.floor(now / 1_000);
    const last = this.#sums.at(-1);
    if (last?.second === second) last.sum += amount;
    else this.#sums = [...this.#sums.slice(-recentSeconds), { second, sum: amount }];
  }

  /** The total, and in how many different seconds something was added. */
  at(now: number): { readonly total: number; readonly seconds: number } {
    const recent = this.#sums.filter(({ second }) => second > Math.floor(now / 1_000) - recentSeconds);
    return { total: recent.reduce((total, { sum }) => total + sum, 0), seconds: recent.length };
  }
}
