import type { Configuration, ExternalState, SnapshotMetadata, Storage } from '@raft/base';
import { EntryType, type LogEntry } from '@raft/base';
import { externalStateOf } from '../disk/checkpoint.js';
import { DurableLog } from '../disk/durable-log.js';
import { logStartKey, logTailKey, snapshotKey } from '../disk/keys.js';
import { openStorage } from '../disk/open-storage.js';
import { corruptRecord, readRecord } from '../disk/record.js';
import type { StoredSnapshot } from '../disk/snapshot-store.js';
import { decodeConfiguration } from '../log/configuration.js';
import { commandOf, decodeRequest } from '../log/session-entry.js';
import type { LogPosition } from '../log/terms.js';
import { readState, withStorage } from './open.js';

/** The intact contents of a node's storage. */
export interface StoredNode {
  /** Both null if the storage has no identity yet, or it is unreadable. */
  readonly nodeId: string | null;
  readonly clusterId: string | null;
  readonly term: number;
  readonly votedFor: string | null;
  /** The entries that can be read; `lastIndex` is less than `firstIndex` when there are none. */
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** Where the log ended before it was corrupted; null if it is complete. */
  readonly lostUpTo: number | null;
  readonly snapshot: SnapshotMetadata | null;
  /** Set if the snapshot is a checkpoint. The state is then elsewhere, and was not checked. */
  readonly externalState?: ExternalState;
  /** The latest configuration in the log, committed or not, and the index of its entry. */
  readonly configuration: Configuration;
  readonly configurationIndex: number;
  /** The names of corrupt or missing records. */
  readonly damaged: readonly string[];
}

/** An entry with its data decoded. */
export interface StoredEntry extends LogEntry {
  /** The command as the codec encoded it; null for entries that have none. */
  readonly command: Uint8Array | null;
  /** The client session and sequence number; 0 opens the session. */
  readonly session: { readonly id: string; readonly sequence: number } | null;
  readonly configuration: Configuration | null;
}

export interface ReadStoredLogOptions {
  /** The first index. Default: the start of the log. */
  readonly from?: number;
  /** Maximum number of entries. Default: all. */
  readonly limit?: number;
}

/** See `RaftNode.inspect`. */
export function inspect(storage: Storage): Promise<StoredNode> {
  return withStorage(storage, async (opened) => {
    const { identity, hardState, log, snapshot, damaged } = await readState(storage, opened);
    const { firstIndex, lastIndex, lastTerm, configuration, configurationIndex, promised, isWhole } = log;
    return {
      nodeId: identity?.nodeId ?? null,
      clusterId: identity?.clusterId ?? null,
      term: hardState.term,
      votedFor: hardState.vote,
      firstIndex,
      lastIndex,
      lastTerm,
      lostUpTo: isWhole ? null : (promised?.index ?? null),
      snapshot: snapshot?.metadata ?? null,
      configuration,
      ...externalStateOf(snapshot),
      configurationIndex,
      damaged,
    };
  });
}

/** See `RaftNode.readStoredLog`. */
export async function* readStoredLog(
  storage: Storage,
  { from = 1, limit = Number.POSITIVE_INFINITY }: ReadStoredLogOptions = {},
): AsyncGenerator<StoredEntry> {
  const { lostWrites } = await openStorage(storage);
  try {
    // The first block can begin with entries that a snapshot has replaced.
    const start = await readRecord<LogPosition>(storage, logStartKey);
    const snapshot = start === null ? await readRecord<StoredSnapshot>(storage, snapshotKey) : undefined;
    const first = Math.max(from, ((start ?? snapshot?.metadata)?.index ?? 0) + 1);
    let left = limit;
    let next = first;
    for await (const block of new DurableLog(storage, true).blocks(first)) {
      for (const entry of block.entries(Math.max(first, block.firstIndex))) {
        if (left-- <= 0) return;
        yield decodeEntry(entry);
      }
      next = block.lastIndex + 1;
      if (left <= 0) return;
    }
    const tail = await readRecord<LogPosition>(storage, logTailKey);
    if (lostWrites || (tail?.index ?? 0) >= next) throw corruptRecord(storage, `log entry ${next}`);
  } finally {
    await storage.close();
  }
}

export function decodeEntry(entry: LogEntry): StoredEntry {
  const { type, data } = entry;
  const request = type === EntryType.session ? decodeRequest(data) : null;
  return {
    ...entry,
    command: commandOf(entry),
    session: request && { id: request.id, sequence: request.sequence },
    configuration: type === EntryType.config ? decodeConfiguration(data) : null,
  };
}
