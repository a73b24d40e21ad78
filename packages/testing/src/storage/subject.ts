import type { Storage } from '@raft/core';

/** A program that opens a store and hands it to `storageChild`. */
export interface ChildScript {
  /** File that Node can run. */
  readonly script: string;
  /** Arguments that identify the store's location. */
  readonly args?: readonly string[];
}

/** The on-disk layout of a store. */
export interface StorageLayout {
  /** Holds every file of the store, and nothing else. */
  readonly directory: string;
  /** The name of the file that a write goes to; the last in the order of names when several match. */
  readonly log: RegExp;
  /** Bytes at the beginning of that file that are written atomically, after all others were synced. Default 0. */
  readonly commitBytes?: number;
}

/** Optional capabilities. `storageConformance` lists the checks of omitted ones as skipped tests. */
export interface StorageCapabilities<Place> {
  /** Other processes can open the place: tests the lock, and what survives a killed process. */
  child?(place: Place): ChildScript;
  /** The program of `child` also runs in a worker thread: tests that no thread takes or drops the lock of another. */
  readonly threads?: boolean;
  /** The process id of a server that syncs on the child's behalf. Its system calls are traced too. */
  server?(): number;
  /** A store keeps all its files in a directory: tests a full disk, a read-only one, and a file in the way. */
  inDirectory?(directory: string): Storage;
  /** The files that hold a closed store's records: tests their corruption. */
  files?(place: Place): readonly string[];
  /** The store notices lost writes: tests flipped bits and truncations in every file, and torn writes. */
  layout?(place: Place): StorageLayout;
  /** Tests only torn writes, for a store in files that does not notice lost writes. Default: `layout`. */
  tornWrites?(place: Place): StorageLayout;
  /**
   * Makes the store's server unavailable, and returns a function that brings it back with its data: tests that no
   * failure passes for a missing record or a successful write, and that a store does not write without its lock. Drop the
   * connections, as a restart of the server does. Writes may be in flight.
   */
  outage?(place: Place): (() => unknown) | Promise<() => unknown>;
}

/** Describes a storage implementation to the kit. A `Place` is a store's location. */
export interface StorageSubject<Place> {
  /** Shown in the names of the tests. */
  readonly name: string;
  /** A new and empty place for a store: a directory, a schema, an object. Called for each test, and twice for one. */
  setup(): Place | Promise<Place>;
  /** A store over the place, not open; called again to reopen the place, and to open it twice. */
  storage(place: Place): Storage;
  /** Removes the place, whose stores are closed. */
  teardown(place: Place): void | Promise<void>;
  readonly capabilities?: StorageCapabilities<Place>;
  /** Milliseconds for a slow step, such as a long batch; most tests may take eight times this. Default 120,000. */
  readonly timeoutMs?: number;
}

export const defaultTimeoutMs = 120_000;
