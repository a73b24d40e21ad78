/** Groups items by their abort signal, with one listener per signal: Node warns about more than ten. */
export class SignalGroups<T> {
  readonly #groups = new Map<AbortSignal, { readonly items: Set<T>; readonly listener: () => void }>();
  readonly #abort: (item: T, reason: unknown) => void;

  constructor(abort: (item: T, reason: unknown) => void) {
    this.#abort = abort;
  }

  add(item: T, signal: AbortSignal): void {
    let group = this.#groups.get(signal);
    if (group === undefined) {
      const items = new Set<T>();
      const listener = (): void => {
        for (const one of items) this.#abort(one, signal.reason);
      };
      signal.addEventListener('abort', listener);
      group = { items, listener };
      this.#groups.set(signal, group);
    }
    group.items.add(item);
  }

  delete(item: T, signal: AbortSignal): void {
    const group = this.#groups.get(signal);
    if (group?.items.delete(item) !== true || group.items.size > 0) return;
    this.#groups.delete(signal);
    signal.removeEventListener('abort', group.listener);
  }
}
