/**
 * What the store notes on its own objects, in private fields that nothing else can see. A `WeakMap` with a million entries
 * would block the event loop whenever it grows, and slow the garbage collector.
 */

class Itself {
  constructor(target: object) {
    // biome-ignore lint/correctness/noConstructorReturn: a subclass then adds its private fields to `target`.
    return target;
  }
}

/** The sum of the hashes of a container's entries, where that is worth keeping. */
export class Sum extends Itself {
  // biome-ignore lint/style/useReadonlyClassProperties: `set` assigns it.
  #sum: number | undefined;

  static of(container: object): number | undefined {
    return #sum in container ? container.#sum : undefined;
  }

  static set(container: object, sum: number | undefined): void {
    if (#sum in container) container.#sum = sum;
    else if (sum !== undefined) new Sum(container).#sum = sum;
  }
}

/**
 * The dates and bytes that may have several paths. One stays marked after it has lost its other paths. That changes no
 * state, so members need not agree on it.
 */
export class Shared extends Itself {
  readonly #isShared = true;

  static has(leaf: object): boolean {
    return #isShared in leaf;
  }

  static add(leaf: object): void {
    if (!Shared.has(leaf)) new Shared(leaf);
  }
}
