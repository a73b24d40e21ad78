import { decodeParsed, encode } from '../codec.js';
import type { Transaction } from '../drafts/transaction.js';
import type { Restored, Store } from '../store/store.js';
import { copyOf } from '../values/copy.js';
import type { Owned } from './commit.js';
import { digestOf } from './digest.js';
import { LegacyTransaction } from './transaction.js';

/**
 * The state in the first edition, that of release 0.5.0 and earlier. Their logs replay with it, and it serves beside their
 * members, so its results, digests and snapshots must never change. The last two read the whole state at once.
 */
export class LegacyStore<S extends object> implements Store<S> {
  readonly edition = 1;
  readonly library = undefined;
  readonly owned: Owned = new WeakSet();
  /** Undefined if the state may have changed since it was last hashed. */
  #digest: number | undefined;

  constructor(public state: S) {}

  static read<S extends object>(snapshot: Uint8Array): Restored<S> {
    const values = JSON.parse(new TextDecoder().decode(snapshot));
    // In an object of the state, every property is a number.
    const deleted = values.at(-1)?.deleted;
    return { store: new LegacyStore(decodeParsed<S>(values)), deleted: Array.isArray(deleted) ? deleted : undefined };
  }

  begin(isStrict: boolean): Transaction<S> {
    return new LegacyTransaction(this, isStrict);
  }

  replace(state: S): void {
    this.state = state;
    this.#digest = undefined;
  }

  copy(): Store<S> {
    return new LegacyStore(copyOf(this.state));
  }

  digest(): number {
    this.#digest ??= digestOf(this.state);
    return this.#digest;
  }

  /** devalue's text is a list, of which it reads only what the state refers to. So earlier releases skip the last element. */
  snapshot(deleted: readonly string[]): AsyncIterable<Uint8Array> {
    const parts = [encode(this.state).subarray(0, -1), Buffer.from(`,${JSON.stringify({ deleted })}]`)];
    return (async function* () {
      yield* parts;
    })();
  }
}
