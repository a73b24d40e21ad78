/** Which keys a watch concerns. */
export interface WatchScope {
  /** All of its keys have this prefix. */
  readonly prefix: string;
  /** Whether the watch is on the single key `prefix`, and not on a range. */
  readonly isOneKey: boolean;
  has(key: string): boolean;
}

/** Finds the watches of a key. It costs one look-up per distinct length of a prefix, however many watches there are. */
export class WatchIndex<W extends { readonly scope: WatchScope }> {
  readonly #byKey = new Map<string, Set<W>>();
  /** By the length of the prefix, then by the prefix. */
  readonly #byPrefix = new Map<number, Map<string, Set<W>>>();

  add(watch: W): void {
    const { prefix, isOneKey } = watch.scope;
    if (!isOneKey && !this.#byPrefix.has(prefix.length)) this.#byPrefix.set(prefix.length, new Map());
    const table = this.#tableOf(watch.scope)!;
    table.set(prefix, (table.get(prefix) ?? new Set<W>()).add(watch));
  }

  delete(watch: W): void {
    const { prefix, isOneKey } = watch.scope;
    const table = this.#tableOf(watch.scope);
    const watches = table?.get(prefix);
    watches?.delete(watch);
    if (watches?.size === 0) table?.delete(prefix);
    if (!isOneKey && table?.size === 0) this.#byPrefix.delete(prefix.length);
  }

  /**
   * Visits the watches of a key, and returns the work done, in steps. `visit` may delete the watch that it is given.
   */
  forEachOf(key: string, visit: (watch: W) => void): number {
    const ofKey = this.#byKey.size > 0 ? this.#byKey.get(key) : undefined;
    let steps = ofKey?.size ?? 0;
    ofKey?.forEach(visit);
    if (this.#byPrefix.size === 0) return steps;
    this.#byPrefix.forEach((table, length) => {
      const watches = length <= key.length ? table.get(key.slice(0, length)) : undefined;
      steps += 1 + (length >> 4) + (watches?.size ?? 0);
      if (watches !== undefined) for (const watch of watches) if (watch.scope.has(key)) visit(watch);
    });
    return steps;
  }

  all(): W[] {
    return [this.#byKey, ...this.#byPrefix.values()].flatMap((table) => [...table.values()].flatMap((set) => [...set]));
  }

  #tableOf({ prefix, isOneKey }: WatchScope): Map<string, Set<W>> | undefined {
    return isOneKey ? this.#byKey : this.#byPrefix.get(prefix.length);
  }
}
