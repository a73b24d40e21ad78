/** The last few measurements. Unlike a histogram, they follow a change at once, however many came before it. */
export class RecentValues {
  readonly #values: number[] = [];

  constructor(private readonly kept: number) {}

  /** Null before the first. */
  get least(): number | null {
    return this.#values.length === 0 ? null : Math.min(...this.#values);
  }

  /** Measurements that are still missing count as 0. */
  get median(): number {
    return this.#values.toSorted((a, b) => b - a)[Math.floor(this.kept / 2)] ?? 0;
  }

  add(value: number): void {
    if (this.#values.push(value) > this.kept) this.#values.shift();
  }
}
