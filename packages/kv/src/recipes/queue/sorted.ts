import { Tree } from '../../tree/tree.js';

/** An ordered map that takes no memory while it is empty: a queue has many, and most stay empty. */
export class Sorted<V> {
  #tree: Tree<V> | undefined;
  size = 0;

  get(key: string): V | undefined {
    return this.#tree?.get(key);
  }

  /** Adds the pair, or with `isPresent` false removes it. */
  toggle(key: string, value: V, isPresent: boolean): void {
    if (isPresent) {
      this.#tree ??= new Tree();
      if (this.#tree.set(key, value) === undefined) this.size++;
    } else if (this.#tree?.delete(key) !== undefined && --this.size === 0) this.#tree = undefined;
  }

  /** The first value whose key has this prefix. */
  firstWith(prefix: string): V | undefined {
    const [key, value] = this.first(prefix) ?? [];
    return key?.startsWith(prefix) === true ? value : undefined;
  }

  /** The first pair whose key is `from` or comes after it. */
  first(from = ''): readonly [key: string, value: V] | undefined {
    return this.#tree?.peek().first(from);
  }

  /** Iterates over the pairs from the key `from` on. The iterator is valid only until this map changes. */
  entries(from = ''): IterableIterator<readonly [key: string, value: V]> {
    return this.#tree?.peek().entries(from) ?? [].values();
  }

  /** The pairs whose key comes before `end`, descending; all pairs for null. Valid until the next change. */
  entriesBefore(end: string | null): IterableIterator<readonly [key: string, value: V]> {
    return this.#tree?.peek().entriesBefore(end) ?? [].values();
  }

  /** Counts the keys from `start` on that come before `end`. */
  countBetween(start: string, end: string): number {
    const view = this.#tree?.peek();
    return view === undefined ? 0 : view.rank((key) => key < end) - view.rank((key) => key < start);
  }

  /** Counts the leading values for which `isBefore` holds, by bisection. */
  rank(isBefore: (value: V) => boolean): number {
    // `rank` also passes the separators of inner nodes, whose keys may have been deleted. Use the next key that exists.
    const holds = (key: string): boolean => {
      const pair = this.first(key);
      return pair !== undefined && isBefore(pair[1]);
    };
    return this.#tree?.peek().rank(holds) ?? 0;
  }
}
