import { type ExternalState, RaftError, type Storage } from '@raft/base';
import { newerFormat } from '@raft/base/internal';
import { snapshotKey } from './keys.js';
import { readRecord } from './record.js';
import type { SnapshotStore, StoredSnapshot } from './snapshot-store.js';

/*
 * A checkpoint is a snapshot without the state machine's bytes, which `persistThrough` has made durable elsewhere. It
 * never leaves its node. Its bytes are this marker and then an ordinary snapshot of an empty state machine. To any reader
 * that expects the state, the marker is an unknown format version, which it rejects.
 */
const marker = 4;

export function isCheckpoint(snapshot: StoredSnapshot | null): boolean {
  return snapshot?.stateBytes !== undefined;
}

export async function* markCheckpoint(snapshot: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield Uint8Array.of(marker);
  yield* snapshot;
}

/** Streams a snapshot or a checkpoint, for a caller that needs no state from a checkpoint. */
export function streamEither(store: SnapshotStore, snapshot: StoredSnapshot): AsyncGenerator<Uint8Array> {
  return isCheckpoint(snapshot) ? withoutMarker(store.stream(snapshot)) : store.stream(snapshot);
}

async function* withoutMarker(checkpoint: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let from = 1;
  for await (const chunk of checkpoint) {
    if (from === 1 && chunk[0] !== marker) throw newerFormat(`a checkpoint has version ${chunk[0]}`);
    if (chunk.length > from) yield chunk.subarray(from);
    from = 0;
  }
}

/**
 * Reports corruption if a snapshot begins in a known format, but fails its checksum. A crash in a repair can leave the
 * leader's snapshot under the key of a corrupt checkpoint, and that must not pass for a newer format of checkpoints.
 */
export async function checkNotOverwritten(store: SnapshotStore, snapshot: StoredSnapshot): Promise<void> {
  const [version] = await store.readFrom(snapshot, 0);
  if (version! <= marker) await store.verify(snapshot);
}

/** The field by which a report says that the state is elsewhere; nothing for an ordinary snapshot. */
export function externalStateOf(snapshot: StoredSnapshot | null | undefined): {
  readonly externalState?: ExternalState;
} {
  if (snapshot?.stateBytes === undefined) return {};
  const { index } = snapshot.metadata;
  const note = `the state up to entry ${index} is not in this store, but in the state machine's own database; the member needs both`;
  return { externalState: { index, bytes: snapshot.stateBytes, note } };
}

/**
 * Rejects a state machine that is behind its checkpoint. The node must not refill it from the log or a peer: after a wrong
 * path on all members, they would go on with an empty state, and later overwrite the good databases with it.
 */
export async function requireCheckpointedState(storage: Storage, lastApplied: number): Promise<void> {
  const index = externalStateOf(await readRecord<StoredSnapshot>(storage, snapshotKey)).externalState?.index;
  if (index === undefined || lastApplied >= index) return;
  const what = `the state machine's data end at entry ${lastApplied}, but this node's checkpoint needs them up to entry ${index}`;
  const next =
    'Check the path of its database. If that is lost, replace the member or restore a backup: see docs/guides/database.md';
  throw new RaftError('RAFT_LOG_INCONSISTENT', `${what}. Nothing was changed. ${next}`, {
    details: { lastApplied, checkpoint: index },
  });
}
