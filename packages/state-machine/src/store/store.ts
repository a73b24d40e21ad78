import { startStream } from '@raft/base/internal';
import type { Plan } from '../drafts/plan.js';
import { type Library, type Roots, type Transaction, TreeTransaction } from '../drafts/transaction.js';
import { mapContainer } from '../values/copy.js';
import { copyLeaf, isObject, kindOf, type Leaf } from '../values/kinds.js';
import { forgetSums, hashOfEntry, updateSums } from './digest.js';
import { FrozenView } from './frozen-view.js';
import { Shared } from './marks.js';
import { writeSnapshot } from './write-snapshot.js';

export const latestEdition = 2;

/** The replicated data of a definition, with the rules, the digest and the snapshot of one edition. */
export interface Store<S extends object> {
  readonly edition: number;
  /** Only a transaction may change these two. The first edition has no `library`. */
  readonly state: S;
  readonly library: Readonly<Library> | undefined;
  begin(isStrict: boolean): Transaction<S>;
  /** A store that shares nothing with this one. */
  copy(): Store<S>;
  digest(): number;
  /** Captures the data at the call. `deleted` is that of `InitialFields`. */
  snapshot(deleted: readonly string[]): AsyncIterable<Uint8Array>;
}

export interface Restored<S extends object> {
  readonly store: Store<S>;
  /** Undefined in a snapshot of release 0.5.0 or earlier. */
  readonly deleted: readonly string[] | undefined;
}

/** A store whose containers have one path each, so that no operation needs to read all of them at once. */
export class TreeStore<S extends object> implements Store<S>, Roots<S> {
  readonly edition = latestEdition;
  /** One for each snapshot that is being read. */
  readonly #views = new Set<FrozenView>();

  /** The store owns its arguments, in which every shared leaf must be marked. */
  constructor(
    readonly state: S,
    readonly library: Library,
  ) {
    this.digest();
  }

  /** A store of copies. A container with several paths becomes several, which is how the first edition treats it. */
  static of<S extends object>(state: S, library: Library = {}): TreeStore<S> {
    const leaves = new Map<object, Leaf>();
    const separate = (value: unknown): unknown => {
      if (!isObject(value)) return value;
      const kind = kindOf(value) ?? 'object';
      if (kind !== 'leaf') return mapContainer(value, kind, separate);
      const known = leaves.get(value);
      if (known !== undefined) Shared.add(known);
      else leaves.set(value, copyLeaf(value as Leaf));
      return leaves.get(value);
    };
    return new TreeStore(separate(state) as S, separate(library) as Library);
  }

  begin(isStrict: boolean): Transaction<S> {
    return new TreeTransaction(this, isStrict);
  }

  copy(): Store<S> {
    return TreeStore.of(this.state, this.library);
  }

  execute({ changes, sharedLeaves }: Plan): void {
    if (changes.length === 0) return;
    // A date or bytes with several paths also change on those that the command has not taken.
    const hasOtherPaths = changes.some(({ kind, target }) => kind === 'leaf' && Shared.has(target));
    if (hasOtherPaths) forgetSums([this.state, this.library]);
    for (const leaf of sharedLeaves) Shared.add(leaf);
    updateSums(changes, () => {
      for (const change of changes) {
        if (!change.isWritten) continue;
        for (const view of this.#views) view.keep(change.target, change.kind);
        change.write();
      }
    });
    // Each command hashes what it has added, so that no digest has to catch up with many.
    this.digest();
  }

  digest(): number {
    return hashOfEntry('map', this.state, this.library) >>> 0;
  }

  snapshot(deleted: readonly string[]): AsyncIterable<Uint8Array> {
    return startStream(this.#parts(deleted));
  }

  async *#parts(deleted: readonly string[]): AsyncGenerator<Uint8Array> {
    const view = new FrozenView();
    this.#views.add(view);
    try {
      yield* writeSnapshot([deleted, this.library, this.state], view);
    } finally {
      this.#views.delete(view);
    }
  }
}
