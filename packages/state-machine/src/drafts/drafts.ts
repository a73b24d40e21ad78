import { checkValue } from '../values/check.js';
import { copyOf } from '../values/copy.js';
import { type ContainerKind, copyLeaf, kindOf, type Leaf } from '../values/kinds.js';
import { type Draft, draftOf, type Scope, viewOf } from './draft.js';
import { KeyedDraft } from './keyed-draft.js';
import { ListDraft } from './list-draft.js';
import { proxyOf, proxyOfArray } from './proxy.js';

/** The drafts of one call of a handler. That is all that a query needs. */
export class Drafts<S extends object> implements Scope, Disposable {
  readonly isLegacy: boolean = false;
  readonly #state: S;
  #view: S | undefined;
  /** By stored date or bytes, the handler's copy; and the reverse. All paths to one give the same copy. */
  #copies: Map<object, Leaf> | undefined;
  #originals: Map<object, Leaf> | undefined;
  #isOpen = true;

  constructor(
    state: S,
    readonly isStrict: boolean,
  ) {
    this.#state = state;
  }

  /** What the handler gets as the state. */
  get view(): S {
    this.#view ??= viewOf(this.standInFor(this.#state, undefined, 'state')) as S;
    return this.#view;
  }

  /** A checked copy of a value that the handler gives out. `name` starts the path in an error. */
  export(value: unknown, name: string): unknown {
    this.check(value, name);
    return copyOf(value, this);
  }

  [Symbol.dispose](): void {
    this.#isOpen = false;
  }

  checkOpen(): void {
    if (this.#isOpen) return;
    throw new TypeError('the state was used after its handler had returned; return what you need as the result');
  }

  standInFor(stored: object, parent: Draft | undefined, key: unknown): object {
    const kind = kindOf(stored) ?? 'object';
    if (kind === 'leaf') return this.currentOf(stored) ?? this.#copy(stored as Leaf);
    return this.draftFor(stored, kind, parent, key);
  }

  storedOf(view: object): object | undefined {
    return draftOf(view)?.base ?? this.#originals?.get(view);
  }

  currentOf(stored: object): object | undefined {
    return this.#copies?.get(stored);
  }

  /** Each stored date or array of bytes that the handler has read, with its copy. */
  protected get leaves(): Iterable<readonly [stored: object, copy: Leaf]> {
    return this.#copies ?? [];
  }

  protected check(value: unknown, name: string): void {
    checkValue(value, name, { isStrict: this.isStrict, scope: this });
  }

  protected draftFor(stored: object, kind: ContainerKind, parent: Draft | undefined, key: unknown): Draft {
    if (kind === 'array') {
      const list = new ListDraft(this, stored as unknown[], kind, parent, key);
      list.proxy = proxyOfArray(list);
      return list;
    }
    const draft = new KeyedDraft(this, stored, kind, parent, key);
    draft.proxy = proxyOf(draft);
    return draft;
  }

  #copy(stored: Leaf): Leaf {
    const copy = copyLeaf(stored);
    this.#copies ??= new Map();
    this.#originals ??= new Map();
    this.#copies.set(stored, copy);
    this.#originals.set(copy, stored);
    return copy;
  }
}
