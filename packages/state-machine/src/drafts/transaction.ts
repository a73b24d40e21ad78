import { checkValue } from '../values/check.js';
import { copyOf } from '../values/copy.js';
import { copyLeaf, kindOf, type Leaf } from '../values/kinds.js';
import { commit, type Owned } from './commit.js';
import { Draft, draftOf, type Scope } from './draft.js';
import { proxyOf } from './proxy.js';

/** One call of a handler. The state changes only in `commit`. */
export class Transaction<S extends object> implements Scope, Disposable {
  /** What the handler gets as the state. */
  readonly view: S;
  /** By stored date or bytes, the handler's copy; and the reverse. All paths to one give the same copy. */
  readonly #copies = new Map<object, Leaf>();
  readonly #originals = new Map<object, Leaf>();
  #isOpen = true;
  readonly #owned: Owned;

  constructor(
    state: S,
    owned: Owned,
    readonly isStrict: boolean,
  ) {
    this.#owned = owned;
    const root = this.standInFor(state);
    this.view = (draftOf(root)?.proxy ?? root) as S;
  }

  /** A checked copy of a value that the handler gives out. `name` starts the path in an error. */
  export(value: unknown, name: string): unknown {
    checkValue(value, name, { isStrict: this.isStrict, scope: this });
    return copyOf(value, this);
  }

  /** Throws what `commit` would throw. Returns a copy of what the handler has returned. */
  check(returned: unknown): unknown {
    checkValue(this.view, 'state', { isStrict: this.isStrict, scope: this });
    return this.export(returned, 'result');
  }

  /** Returns the new state and a copy of what the handler has returned, or throws and changes nothing. */
  commit(returned?: unknown): { readonly state: S; readonly result: unknown } {
    const result = this.check(returned);
    const state = commit(this.view, this, this.#owned) as S;
    for (const [copy, stored] of this.#originals) {
      if (stored instanceof Date) stored.setTime(Date.prototype.getTime.call(copy));
      // Bytes whose memory the handler has transferred away are empty.
      else if ((copy as Uint8Array).length === stored.length) stored.set(copy as Uint8Array);
    }
    return { state, result };
  }

  [Symbol.dispose](): void {
    this.#isOpen = false;
  }

  checkOpen(): void {
    if (this.#isOpen) return;
    throw new TypeError('the state was used after its handler had returned; return what you need as the result');
  }

  standInFor(stored: object, parent?: Draft, key?: unknown): object {
    const kind = kindOf(stored) ?? 'object';
    if (kind === 'leaf') return this.#copies.get(stored) ?? this.#copy(stored as Leaf);
    const isOwned = (parent?.isOwned ?? true) && this.#owned.has(stored);
    const draft = new Draft(this, stored, kind, isOwned, parent, key);
    if (parent !== undefined && key !== stored) parent.hasChildren = true;
    draft.proxy = proxyOf(draft);
    return draft;
  }

  storedOf(view: object): object | undefined {
    return draftOf(view)?.base ?? this.#originals.get(view);
  }

  currentOf(stored: object): object | undefined {
    return this.#copies.get(stored);
  }

  #copy(stored: Leaf): Leaf {
    const copy = copyLeaf(stored);
    this.#copies.set(stored, copy);
    this.#originals.set(copy, stored);
    return copy;
  }
}
