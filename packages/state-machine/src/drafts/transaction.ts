import { viewOf } from './draft.js';
import { Drafts } from './drafts.js';
import { Plan } from './plan.js';
import { rejectNewState, rejectWholeCollection } from './returned.js';

/** The data of this package that are replicated beside the user's state. They start as `{}`, and follow the same rules. */
export type Library = Record<string, unknown>;

export interface Prepared {
  /** A copy of what the handler has returned. */
  readonly result: unknown;
  /** Changes the state, and cannot fail. Nothing else may have changed the state since `prepare`. */
  commit(): void;
}

/** One call of a command or a migration. The state changes only at the commit. */
export interface Transaction<S extends object> extends Drafts<S> {
  /** A draft of the library's data, which commits with the state. Undefined in the first edition, which has none. */
  readonly library: Library | undefined;
  /** Throws if the command must be rejected. It changes nothing, and can be called again after further changes. */
  prepare(returned: unknown): Prepared;
  /** Like `prepare`, for a migration, whose result nobody gets. Returns `commit`. */
  prepareMigration(returned: unknown): () => void;
}

/** What a transaction needs of its store. */
export interface Roots<S> {
  readonly state: S;
  readonly library: Library;
  execute(plan: Plan): void;
}

export class TreeTransaction<S extends object> extends Drafts<S> implements Transaction<S> {
  readonly #roots: Roots<S>;
  #library: Library | undefined;

  constructor(roots: Roots<S>, isStrict: boolean) {
    super(roots.state, isStrict);
    this.#roots = roots;
  }

  get library(): Library {
    this.#library ??= viewOf(this.standInFor(this.#roots.library, undefined, 'library')) as Library;
    return this.#library;
  }

  prepare(returned: unknown): Prepared {
    rejectWholeCollection(returned);
    const commit = this.prepareMigration(returned);
    return { result: this.export(returned, 'result'), commit };
  }

  prepareMigration(returned: unknown): () => void {
    const plan = new Plan(this);
    for (const [stored, copy] of this.leaves) plan.addLeaf(stored, copy);
    this.#add(plan, this.view, 'state');
    rejectNewState(returned, this, plan.changes.length > 0);
    if (this.#library !== undefined) this.#add(plan, this.#library, 'library');
    return () => this.#roots.execute(plan);
  }

  #add(plan: Plan, root: object, name: string): void {
    this.check(root, name);
    plan.add(root, name);
  }
}
