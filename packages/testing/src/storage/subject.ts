import type { Storage } from '@raft/core';

/** A program that opens a store and hands it to `storageChild`. */
export interface ChildScript {
  /** File that Node can run. */
  readonly script: string;
  /** What it needs to find the place. */
  readonly args?: readonly string[];
}

/** How a store lies on the disk. */
export interface StorageLayout {
  /** Holds every file of the store, and nothing else. */
  readonly directory: string;
  /** The name of the file that a write goes to; the last in the order of names when several match. */
  readonly log: RegExp;
  /** Bytes at the beginning of that file that are written atomically, after all others were synced. Default 0. */
  readonly commitBytes?: number;
}

/** What not every store has. What is left out is not tested. */
export interface StorageCapabilities<Place> {
  /** Other processes can open the place: tests the lock, and what survives a killed process. */
  child?(place: Place): ChildScript;
  /** The process that syncs in the place of the child's: a server. Its system calls are traced as well. */
  server?(): number;
  /** A store keeps all its files in a directory: tests a full disk, a read-only one, and a file in the way. */
  inDirectory?(directory: string): Storage;
  /** The files that hold the records of a closed place: tests what damage to them does. */
  files?(place: Place): readonly string[];
  /** The store notices lost writes: tests flipped bits and truncations in every file, and torn writes. */
  layout?(place: Place): StorageLayout;
}

/** What the kit needs to know of a storage implementation. */
export interface StorageSubject<Place> {
  /** Shown in the names of the tests. */
  readonly name: string;
  /** A new and empty place for a store: a directory, a schema, an object. Called for each test. */
  setup(): Place | Promise<Place>;
  /** A store over the place, not open; called again to reopen the place, and to open it twice. */
  storage(place: Place): Storage;
  /** Removes the place, whose stores are closed. */
  teardown(place: Place): void | Promise<void>;
  readonly capabilities?: StorageCapabilities<Place>;
  /** Milliseconds that one test may take. Default 120,000: a busy machine takes its time. */
  readonly timeoutMs?: number;
}

export const defaultTimeoutMs = 120_000;
