import { crc32 } from 'node:zlib';
import type { SnapshotMetadata, SnapshotResult } from '@raft/base';
import { NoLeaderError, RaftError, type RaftErrorCode, TimeoutError } from '@raft/base';
import { isCheckpoint } from '../../disk/checkpoint.js';
import type { SnapshotKey } from '../../disk/keys.js';
import type { StoredSnapshot } from '../../disk/snapshot-store.js';
import { chunksOf } from '../../util/chunks.js';
import type { Applier } from '../apply/applier.js';
import type { Capture } from '../apply/capturer.js';
import { SnapshotMethodError } from '../apply/machine-errors.js';
import { Call } from '../loop/pending-calls.js';
import type { ContextWith } from '../shared/shared-parts.js';
import type { SnapshotRoom } from './room.js';

/**
 * Errors of a request before there is any state, or during a stop. The caller gets them, but they do not count as a
 * failed snapshot.
 */
const untimely: ReadonlySet<RaftErrorCode> = new Set(['RAFT_NO_LEADER', 'RAFT_STOPPED']);

/**
 * A snapshot pauses for other work only while the log's growth is below this fraction of the snapshot bytes written so
 * far. Otherwise the log could grow faster than snapshots compact it.
 */
const maxLogGrowth = 0.25;

/** The pause after a failed snapshot. An attempt costs as much as a successful one, and the next usually fails too. */
export const retryAfterMs = 10_000;

export function noStateYet(): RaftError {
  return new NoLeaderError(
    'there is no state to save yet: this node has not applied an entry from a leader; try again later',
  );
}

/** A caller that waits for a snapshot. */
export class SnapshotCall extends Call<SnapshotResult> {
  override timeoutError(): RaftError {
    const message = 'the snapshot is not finished yet; it continues, and calling again waits for it';
    return new TimeoutError(message, { retryable: true });
  }
}

export interface SnapshotterParts extends ContextWith<'store'> {
  readonly applier: Pick<Applier<unknown, unknown, unknown, unknown>, 'capture'>;
  /** Whether the state machine has `persistThrough`. */
  readonly takesCheckpoints?: boolean;
  /** Only for a persistent state machine. */
  readonly room?: SnapshotRoom | undefined;
  latest(): StoredSnapshot | null;
  /** Whether the bytes of the snapshot are still needed after it was replaced. */
  isInUse(snapshot: StoredSnapshot): boolean;
  onStarted(index: number): void;
  onCompleted(snapshot: StoredSnapshot, durationMs: number): void;
  onFailed(error: RaftError, kind: 'snapshot' | 'copy'): void;
}

/** Writes the state machine's state to disk in chunks, one snapshot at a time. */
export class Snapshotter {
  /** A number that grows with each part that is read, and each chunk that is stored. */
  progress = 0;
  private running: Promise<SnapshotResult> | null = null;
  /** The promise of the work that was last passed to `exclusive`; null once that work has ended. */
  private last: Promise<unknown> | null = null;
  private stopped = false;
  /** Ends the wait for the state machine's next chunk, while there is one. */
  private endWait: (() => void) | null = null;

  constructor(private readonly parts: SnapshotterParts) {}

  get busy(): boolean {
    return this.running !== null || this.last !== null;
  }

  /** Whether the latest snapshot is a checkpoint although the state machine has no `persistThrough`, or the reverse. */
  get hasWrongKind(): boolean {
    const { latest, replica, takesCheckpoints = false } = this.parts;
    if (latest() === null || isCheckpoint(latest()) === takesCheckpoints) return false;
    // A restored cluster needs the backup's own snapshot until it has started.
    return replica.hasCluster && replica.pendingJump === 0 && replica.installing === null;
  }

  /**
   * Takes a snapshot, or joins the one in progress. Returns the existing one if nothing is new. It does not begin if
   * `expectedBytes` are known not to fit.
   */
  take(expectedBytes = 0): Promise<SnapshotResult> {
    this.running ??= this.exclusive(() => this.write(expectedBytes), 'snapshot').finally(() => {
      this.running = null;
    });
    return this.running;
  }

  /** Runs work that captures the state, after all earlier such work, and reports its failure. */
  exclusive<T>(work: () => Promise<T>, kind: 'snapshot' | 'copy'): Promise<T> {
    const done = (this.last === null ? work() : this.last.then(work, work))
      .catch((error: unknown) => {
        if (error instanceof RaftError && untimely.has(error.code)) throw error;
        const next = error instanceof SnapshotMethodError ? `. ${error.nextStep}` : '';
        const message = `the snapshot failed: ${RaftError.from(error).message}; nothing was lost${next}`;
        const cause = SnapshotMethodError.original(error);
        const failure = new RaftError('RAFT_SNAPSHOT_FAILED', message, { cause });
        this.parts.onFailed(failure, kind);
        throw failure;
      })
      .finally(() => {
        if (this.last === done) this.last = null;
      });
    this.last = done;
    return done;
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await this.last?.catch(() => {});
  }

  /** Fails the snapshot in progress, without waiting for the state machine. */
  abandon(): void {
    this.stopped = true;
    this.endWait?.();
  }

  /**
   * Wraps the snapshot stream so that reading it pauses regularly for other work, and fails when the snapshot is
   * abandoned. While commands wait for the stream, it only lets heartbeats through.
   */
  private paced({ stream, index, released }: Capture): AsyncIterable<Uint8Array> {
    const chunks = stream[Symbol.asyncIterator]();
    const { store, replica } = this.parts;
    let bytes = 0;
    const isLate = (): boolean => replica.log.sizes.bytesAfter(index) > maxLogGrowth * bytes;
    const pause = released === undefined ? store.slicer?.begin(isLate) : store.slicer?.beginWithoutRests();
    const next = async (): Promise<IteratorResult<Uint8Array>> => {
      const resting = pause?.();
      if (resting !== undefined) await resting;
      try {
        const part = await new Promise<IteratorResult<Uint8Array>>((resolve, reject) => {
          this.endWait = () => reject(new RaftError('RAFT_STOPPED', 'the node is stopping'));
          if (this.stopped) this.endWait();
          else chunks.next().then(resolve, reject);
        });
        bytes += part.value?.length ?? 0;
        this.progress++;
        return part;
      } finally {
        // The closure would keep the stream alive, and with it the state that the snapshot has captured.
        this.endWait = null;
      }
    };
    // The iterator needs no `return` method, because `writeChunks` closes the state machine's stream itself.
    return { [Symbol.asyncIterator]: () => ({ next }) };
  }

  private async write(expectedBytes: number): Promise<SnapshotResult> {
    const { applier, store, replica, clock, latest, onStarted, onCompleted, options, isInUse } = this.parts;
    const startedAt = clock.now();
    const { room, takesCheckpoints } = this.parts;
    if (room !== undefined && expectedBytes > 0) await room.require(expectedBytes);
    const isWanted = (index: number): boolean => index > (latest()?.metadata.index ?? 0) || this.hasWrongKind;
    const capture = await applier.capture(isWanted, takesCheckpoints);
    if (capture === null) {
      const existing = latest();
      if (existing === null) throw noStateYet();
      return resultOf(existing.metadata, 0);
    }
    onStarted(capture.index);
    const key = this.keyFor(capture);
    const { size, checksum } = await this.writeChunks(key, capture);
    const newest = replica.log.snapshot;
    if (newest !== null && newest.index > capture.index) {
      // A newer received snapshot has replaced the log meanwhile, including the configuration at this index.
      await store.remove(key, size);
      return resultOf(newest, 0);
    }
    const previous = latest();
    const { stateBytes } = capture;
    const snapshot = {
      key,
      metadata: this.metadata(capture, size, checksum),
      ...(stateBytes !== undefined && { stateBytes }),
    };
    try {
      await store.publish(snapshot, options.syncWrites);
    } catch (error) {
      // This error means that the record naming the latest snapshot was not written. Nothing refers to the new chunks,
      // so remove them.
      if (error instanceof RaftError && error.code === 'RAFT_STORAGE_UNAVAILABLE') await store.remove(key, size);
      throw error;
    }
    const durationMs = clock.now() - startedAt;
    onCompleted(snapshot, durationMs);
    // From here on, no new send of the previous snapshot can begin, so it can be removed. If a send is in progress,
    // that send removes it when it ends.
    if (previous !== null && !isInUse(previous)) await store.remove(previous.key, previous.metadata.size);
    return resultOf(snapshot.metadata, durationMs);
  }

  /**
   * Chooses the storage key of a new snapshot. A snapshot that replaces a checkpoint at the same index, or the reverse,
   * must not overwrite its predecessor, so it takes the key of a received snapshot. That key is unused, because a node
   * never receives a snapshot at an index that it has committed.
   */
  private keyFor({ index, term }: Capture): SnapshotKey {
    const used = this.parts.latest()?.key;
    return { origin: used?.origin === 'own' && used.index === index ? 'received' : 'own', index, term };
  }

  /** Uses the committed configuration at the snapshot's index, not a later one. */
  metadata({ index, term, clusterTime }: Capture, size: number, checksum: number): SnapshotMetadata {
    const { configuration, index: configurationIndex } = this.parts.replica.log.configurationAt(index);
    const created = this.parts.clock.wallNow();
    return { index, term, configuration, configurationIndex, clusterTime, size, checksum, created };
  }

  /** Stores the bytes of a capture, without making them the latest snapshot. */
  async writeChunks(key: SnapshotKey, capture: Capture): Promise<{ size: number; checksum: number }> {
    const { close, stateBytes } = capture;
    const { store, options, replica } = this.parts;
    const room = stateBytes === undefined ? this.parts.room : undefined;
    const checkRoom = room?.watch();
    let size = 0;
    let checksum = 0;
    try {
      // Remove the leftovers of a failed attempt.
      await store.remove(key, 0);
      for await (const chunk of chunksOf(this.paced(capture), options.snapshotChunkBytes)) {
        if (this.stopped) throw new RaftError('RAFT_STOPPED', 'the node is stopping');
        // A newer snapshot has arrived from the leader, so the caller will discard this one. End it now, because its
        // capture keeps the old state in memory while the new one is restored.
        if ((replica.log.snapshot?.index ?? 0) > key.index) {
          close().catch(() => {});
          break;
        }
        if (checkRoom !== undefined) await checkRoom(size);
        await store.putChunk(key, size, chunk);
        checksum = crc32(chunk, checksum);
        size += chunk.length;
        this.progress++;
      }
    } catch (error) {
      close().catch(() => {});
      // If this fails too, the next start removes the chunks.
      if (!this.stopped) await store.remove(key, size).catch(() => {});
      throw error;
    }
    room?.reset();
    return { size, checksum };
  }
}

function resultOf({ index, term, size }: SnapshotMetadata, durationMs: number): SnapshotResult {
  return { index, term, bytes: size, durationMs };
}
