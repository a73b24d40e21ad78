import { invalidArgument } from '@raft/base/helpers';

/**
 * Keeps apart the Keyv instances that share a store, whose `namespace` property each overwrites. Keyv 5 also writes
 * `NAMESPACE:` before each key. Keyv 6 does not, so its instances can share a store only if none has a namespace.
 */
export class KeyvNamespaces {
  current: string | undefined;
  /** All that were ever set. */
  readonly known = new Set<string>();
  #version6Instances = 0;

  /** Returns the store as Keyv is to see it. A new Keyv 6 tests for the property, and then sets it if it has a namespace. */
  observe<T extends object>(store: T): T {
    return new Proxy(store, {
      has: (target, name) => {
        if (name === 'namespace' && this.#version6Instances++ > 0 && this.current) throw sharedStore();
        return name in target;
      },
      set: (target, name, value) => {
        if (name === 'namespace') {
          if (this.#version6Instances > 1 && value) throw sharedStore();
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

  /** The namespace in which a store of its own would have the key. */
  namespaceOf(key: string): string {
    const matches = this.isVersion6 ? [] : [...this.known].filter((name) => key.startsWith(`${name}:`));
    return matches.sort().at(-1) ?? this.current ?? '';
  }
}

function sharedStore(): Error {
  return invalidArgument(
    'another Keyv already uses this store, which could not keep their namespaces apart. Give each Keyv its own new KeyvRaft(kv), where it finds its keys as before',
  );
}
