import type { Draft } from '../drafts/draft.js';
import { Drafts } from '../drafts/drafts.js';
import { proxyOf, proxyOfArray } from '../drafts/proxy.js';
import type { Prepared, Transaction } from '../drafts/transaction.js';
import type { ContainerKind } from '../values/kinds.js';
import { commit, type Owned } from './commit.js';
import { LegacyDraft } from './draft.js';

/** What a transaction needs of its store. */
interface Root<S> {
  readonly state: S;
  readonly owned: Owned;
  replace(state: S): void;
}

export class LegacyTransaction<S extends object> extends Drafts<S> implements Transaction<S> {
  override readonly isLegacy = true;
  readonly library = undefined;
  readonly #root: Root<S>;

  constructor(root: Root<S>, isStrict: boolean) {
    super(root.state, isStrict);
    this.#root = root;
  }

  prepare(returned: unknown): Prepared {
    const commit = this.prepareMigration();
    return { result: this.export(returned, 'result'), commit };
  }

  prepareMigration(): () => void {
    this.check(this.view, 'state');
    return () => this.#commit();
  }

  protected override draftFor(stored: object, kind: ContainerKind, parent: Draft | undefined, key: unknown): Draft {
    const outer = parent as LegacyDraft | undefined;
    const draft = new LegacyDraft(this, stored, kind, parent, key);
    draft.isOwned = (outer?.isOwned ?? true) && this.#root.owned.has(stored);
    if (outer !== undefined && key !== stored) outer.hasChildren = true;
    draft.proxy = kind === 'array' ? proxyOfArray(draft) : proxyOf(draft);
    return draft;
  }

  #commit(): void {
    const state = commit(this.view, this, this.#root.owned) as S;
    for (const [stored, copy] of this.leaves) {
      if (stored instanceof Date) stored.setTime(Date.prototype.getTime.call(copy));
      // Bytes whose memory the handler has transferred away are empty.
      else if ((copy as Uint8Array).length === (stored as Uint8Array).length)
        (stored as Uint8Array).set(copy as Uint8Array);
    }
    this.#root.replace(state);
  }
}
