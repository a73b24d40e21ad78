import { RaftError } from '@raft/base';
import { isObject, kindOf } from './values/kinds.js';

const shownFields = 10;

const isRecord = (value: unknown): value is Record<string, unknown> => isObject(value) && kindOf(value) === 'object';

/** The paths of the properties that `expected` has and `actual` lacks. The members of collections are data, and not fields. */
function missingFields(expected: unknown, actual: unknown, path = 'state'): string[] {
  if (!isRecord(expected) || !isRecord(actual)) return [];
  return Object.entries(expected).flatMap(([name, value]) => {
    if (Object.hasOwn(actual, name)) return missingFields(value, actual[name], `${path}.${name}`);
    return value === undefined ? [] : [`${path}.${name}`];
  });
}

/**
 * Tells a field that a deploy has added to `initial` from one that a command or a migration has deleted. A stored state lacks
 * both, so a snapshot lists the deleted ones.
 */
export class InitialFields {
  readonly #initial: object;
  /** The fields that the restored snapshot lists. They stay listed for a rollback, even if `initial` no longer has them. */
  #deleted: readonly string[] = [];
  /** The added fields that the restored state lacks, until a migration sets them. */
  #awaited: ReadonlySet<string> = new Set();

  constructor(initial: object) {
    this.#initial = initial;
  }

  /** What a snapshot of this state lists. */
  deletedFrom(state: object): string[] {
    const missing = missingFields(this.#initial, state).filter((path) => !this.#awaited.has(path));
    return [...new Set([...this.#deleted, ...missing])];
  }

  /** Returns whether the state lacks an added field. `deleted` is undefined for a snapshot that has no such list. */
  restored(state: object, deleted: readonly string[] | undefined): boolean {
    const missing = new Set(missingFields(this.#initial, state));
    this.#deleted = deleted ?? [];
    this.#awaited = missing.difference(new Set(deleted ?? missing));
    return this.#awaited.size > 0;
  }

  migrated(state: object): void {
    if (this.#awaited.size > 0) this.#awaited = new Set(this.#awaitedBy(state));
  }

  /** Throws unless `migrated`, the restored state after the pending migrations, has every added field. */
  check(migrated: object, nextVersion: number): void {
    const fields = this.#awaitedBy(migrated);
    if (fields.length === 0) return;
    const names = fields.slice(0, shownFields).join(', ') + (fields.length > shownFields ? ', …' : '');
    const what = `the stored state lacks ${names}, which this code has added to initial`;
    const next = `Restore the previous initial, raise version to ${nextVersion}, and set the field in migrate[${nextVersion}]`;
    throw new RaftError('RAFT_INVALID_CONFIG', `${what}. The data are intact. ${next}`, { details: { fields } });
  }

  #awaitedBy(state: object): string[] {
    return missingFields(this.#initial, state).filter((path) => this.#awaited.has(path));
  }
}
