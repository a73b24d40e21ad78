import { sizeOfText, sizeOfValue } from './value.js';

/** A stored value. The tree, its views, the history and answers share it. */
export interface KvRecord {
  /** The value: JSON text, or `rawMark` followed by one character per byte. See `value.ts`. */
  readonly text: string;
  /** The log index of the entry that wrote it. */
  readonly version: number;
  /** The id of its lease; empty for none. */
  readonly lease: string;
  /** The change numbers of this write and of the key's creation: see `Store.changeNumber`. */
  readonly modified: number;
  readonly created: number;
  /** Writes since the key's creation, this one included. */
  readonly writes: number;
  /** The size of the key and the value. */
  readonly bytes: number;
  /** Where this member's history has the change that wrote it. It is the only field that differs between members. */
  position: number;
}

export type Pair = readonly [key: string, record: KvRecord];

/** The heap overhead of a key and its record, excluding their text. */
export const recordOverheadBytes = 170;

/**
 * Creates a record of application version 1, which stores only a value and its version. The other fields are derived
 * from the version, so they are equal on every member.
 */
export function plainRecord(key: string, text: string, version: number): KvRecord {
  return recordOf(key, text, version, '', version, version, 1);
}

export function recordOf(
  key: string,
  text: string,
  version: number,
  lease: string,
  modified: number,
  created: number,
  writes: number,
): KvRecord {
  const bytes = sizeOfText(key) + sizeOfValue(text);
  if (lease === '' && writes === 1 && created === modified) return new FirstRecord(text, version, modified, bytes);
  return { text, version, lease, modified, created, writes, bytes, position: -1 };
}

/**
 * A compact record for a key that was written once and has no lease, as most keys of a large map are. It saves memory
 * by not storing `lease`, `created` and `writes`.
 */
class FirstRecord implements KvRecord {
  position = -1;

  constructor(
    readonly text: string,
    readonly version: number,
    readonly modified: number,
    readonly bytes: number,
  ) {}

  get lease(): string {
    return '';
  }

  get created(): number {
    return this.modified;
  }

  get writes(): number {
    return 1;
  }
}

/** A placeholder in the history for a value that was dropped to save memory. */
export const droppedRecord: KvRecord = recordOf('', 'null', 0, '', 0, 0, 0);
