import { type KvRecord, recordOverheadBytes } from '../../store/record.js';
import { flatKey } from '../../tree/flat-key.js';
import { sortable } from './layout.js';
import { Sorted } from './sorted.js';
import { isJobId } from './version.js';

/** A key under `results/`. */
export interface ResultEntry {
  readonly name: string;
  readonly version: number;
  /** When the result expires and when it was written, in elapsed time. Application version 3 stores only `until`. */
  readonly until: number;
  readonly at: number | undefined;
}

/** Matches the leading fields of a record, so that a large result need not be parsed. */
const head = /^\{"until":(\d{1,15})(?:,"at":(\d{1,15}))?(?:,"id":("(?:[^"\\]|\\.){1,1600}"))?[,}]/;

/** The records of one queue's completed jobs, and its notices. */
export class ResultIndex {
  /** The records, oldest first. */
  readonly completed = new Sorted<ResultEntry>();
  /** The same records by `until`. The orders differ if the workers differ in `keepResultsMs`. */
  readonly byExpiry = new Sorted<ResultEntry>();
  /** The notices by `until`. */
  readonly notices = new Sorted<ResultEntry>();
  /** The records by caller-chosen id (as JSON), newest first. */
  readonly #byOwnId = new Sorted<ResultEntry>();
  size = 0;
  bytes = 0;
  /** The length of the keys of `#byOwnId`. */
  ownIdLength = 0;

  /** The first to expire. */
  get first(): ResultEntry | undefined {
    const [record, notice] = [this.byExpiry.first(), this.notices.first()];
    return (record === undefined || (notice !== undefined && notice[0] < record[0]) ? notice : record)?.[1];
  }

  /**
   * The next entry to evict. It is chosen by age, since a new notice expires first but its watchers have yet to see it.
   */
  get oldest(): ResultEntry | undefined {
    const [record, notice] = [this.completed.first()?.[1], this.notices.first()?.[1]];
    return record === undefined || (notice !== undefined && notice.version < record.version) ? notice : record;
  }

  withOwnId(id: string): ResultEntry | undefined {
    return this.#byOwnId.firstWith(JSON.stringify(id));
  }

  place(name: string, { text, version, bytes }: KvRecord, isPresent: boolean): void {
    const [, until = 0, at, ownId] = head.exec(text) ?? [];
    const entry = { name, version, until: Number(until), at: at === undefined ? undefined : Number(at) };
    const key = flatKey(sortable(entry.until) + sortable(version), name);
    if (isJobId(name)) {
      this.completed.toggle(flatKey(sortable(version), name), entry, isPresent);
      this.byExpiry.toggle(key, entry, isPresent);
    } else this.notices.toggle(key, entry, isPresent);
    const sign = isPresent ? 1 : -1;
    this.size += sign;
    this.bytes += sign * (bytes + recordOverheadBytes);
    if (ownId === undefined) return;
    const ownKey = flatKey(ownId + sortable(Number.MAX_SAFE_INTEGER - version), name);
    this.#byOwnId.toggle(ownKey, entry, isPresent);
    this.ownIdLength += sign * ownKey.length;
  }
}
