/** What Keyv 6 puts between a namespace and a key, for a store that has no `namespace` property. */
const separator = '::';

/**
 * Finds the namespace of a key when several Keyv instances share a store, whose `namespace` property each overwrites.
 * Keyv 5 also writes `NAMESPACE:` before each key. Keyv 6 does the like only if the store lacks that property, so it is
 * hidden from all but the first.
 */
export class KeyvNamespaces {
  current: string | undefined;
  /** All that were ever set. */
  readonly known = new Set<string>();
  #version6Instances = 0;

  /** Returns the store as Keyv is to see it. */
  observe<T extends object>(store: T): T {
    return new Proxy(store, {
      has: (target, name) => (name === 'namespace' ? this.#version6Instances++ === 0 : name in target),
      set: (target, name, value) => {
        if (name === 'namespace') {
          this.current = value;
          this.known.add(value ?? '');
        }
        return Reflect.set(target, name, value);
      },
    });
  }

  get isVersion6(): boolean {
    return this.#version6Instances > 0;
  }

  /** Where a store of its own would have the key. */
  placeOf(key: string): readonly [namespace: string, name: string] {
    const at = this.#version6Instances > 1 ? key.indexOf(separator) : -1;
    if (at > 0) return [key.slice(0, at), key.slice(at + separator.length)];
    const matches = this.isVersion6 ? [] : [...this.known].filter((name) => key.startsWith(`${name}:`));
    return [matches.sort().at(-1) ?? this.current ?? '', key];
  }

  /** What Keyv expects before the listed keys of a namespace. */
  prefixOf(namespace: string | undefined): string {
    return this.#version6Instances > 1 && namespace && namespace !== this.current ? namespace + separator : '';
  }
}
