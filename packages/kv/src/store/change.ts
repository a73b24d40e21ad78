import type { KvRecord } from './record.js';

/** What one entry did to one key. Either record can be `droppedRecord`. */
export interface Change {
  readonly key: string;
  /** The log index of the entry. */
  readonly version: number;
  /** See `Store.changeNumber`; 0 for a change under application version 1. */
  readonly number: number;
  /** Undefined for a deletion. */
  readonly record: KvRecord | undefined;
  readonly previous: KvRecord | undefined;
}

/** What a protocol calls a revision: the log index, or the change number. */
export type Scale = 'version' | 'number';
