import type { KvRecord } from './record.js';

/** The change that one log entry made to one key. Either record can be `droppedRecord`. */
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

/** How a protocol numbers its revisions: by log index (`version`), or by change number (`number`). */
export type Scale = 'version' | 'number';
