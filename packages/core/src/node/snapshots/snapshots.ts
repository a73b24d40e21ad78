import type { SnapshotMetadata, SnapshotResult } from '@raft/base';
import { isMethod } from '@raft/base/internal';
import type { Effects, LogWrite } from '../../consensus/state/effects.js';
import { isCheckpoint } from '../../disk/checkpoint.js';
import { isCorruption } from '../../disk/record.js';
import type { StoredSnapshot } from '../../disk/snapshot-store.js';
import type { Applier } from '../apply/applier.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { Copies } from './copies.js';
import { catchUpIndex, compactionTarget, wantsSnapshot } from './policy.js';
import { SnapshotReaders } from './readers.js';
import { receivedKey, SnapshotReceiver } from './receiver.js';
import { SnapshotRoom } from './room.js';
import { SnapshotSender } from './sender.js';
import { retryAfterMs, Snapshotter } from './snapshotter.js';

export interface SnapshotsParts extends ContextWith<'driver' | 'store' | 'capabilities' | 'disk'> {
  readonly applier: Pick<
    Applier<unknown, unknown, unknown, unknown>,
    'capture' | 'holdForRestore' | 'restoreFrom' | 'replayMs'
  >;
  /** The snapshot that was found at the start. */
  readonly latest: StoredSnapshot | null;
  /** Wall-clock time of the oldest entry that was found at the start; null when there was none. */
  readonly oldestEntryAt: number | null;
  /** Asks for a new entry to be applied, so that another snapshot can be taken. */
  onStale(): void;
}

interface SnapshotFailure {
  readonly message: string;
  readonly count: number;
  readonly at: number;
}

/** How long a failure counts if no snapshot is due, as after a single request. */
const failureCountsMs = 60_000;

/** Tracks the latest snapshot, and coordinates taking, sending, receiving and replacing snapshots. */
export class Snapshots {
  readonly snapshotter: Snapshotter;
  /** The number of snapshots taken or installed since the start. */
  total = 0;
  latest: StoredSnapshot | null;
  /** Only for a persistent state machine. */
  readonly room: SnapshotRoom | undefined;
  private readonly takesCheckpoints: boolean;
  private readonly copies: Copies;
  private readonly sender: SnapshotSender;
  private readonly receiver: SnapshotReceiver;
  /** Snapshots superseded by one that is being installed. A restart needs one of them until the install is durable. */
  private replaced: StoredSnapshot[] = [];
  private readonly readers: SnapshotReaders;
  /** Callbacks waiting for a corrupt snapshot to be replaced; null unless the latest is known to be corrupt. */
  private renewing: (() => void)[] | null = null;
  private lastAt: number;
  /** After a failure, no automatic snapshot starts before this. */
  private retryAt = Number.NEGATIVE_INFINITY;
  /** The last failure of a snapshot or copy, until a snapshot succeeds. */
  private failure: SnapshotFailure | null = null;
  private removing: Promise<void> = Promise.resolve();

  constructor(private readonly parts: SnapshotsParts) {
    const { options, logger, replica, driver, clock, emitter } = parts;
    const latest = (): StoredSnapshot | null => this.latest;
    this.latest = parts.latest;
    this.takesCheckpoints = isMethod(options.stateMachine.persistThrough);
    this.room = isMethod(options.stateMachine.lastApplied) ? new SnapshotRoom(parts, this.takesCheckpoints) : undefined;
    // The snapshot's age comes from the wall clock, so that a node that restarts often still takes its periodic
    // snapshot.
    this.lastAt =
      clock.now() -
      Math.max(0, clock.wallNow() - (parts.latest?.metadata.created ?? parts.oldestEntryAt ?? clock.wallNow()));
    this.readers = new SnapshotReaders({
      latest,
      remove: (snapshot) => {
        if (!this.replaced.includes(snapshot)) this.discard(snapshot);
      },
    });
    this.sender = new SnapshotSender({
      ...parts,
      readers: this.readers,
      onFailed: (peer) => driver.input(() => replica.snapshotFailed(peer, driver.time())),
      onCorrupt: (peer, snapshot) => {
        const startOver = (): void => driver.input(() => replica.snapshotFailed(peer, driver.time()));
        if (snapshot.key.origin !== 'copy') {
          // Replacing the corrupt snapshot needs a new entry, and committing that may need this peer. So send it the
          // log instead, if possible.
          driver.input(() => this.sendLogInstead(peer));
          return this.renew(startOver);
        }
        this.copies.corrupt(snapshot);
        clock.setTimer(startOver, options.electionTimeoutMaxMs);
      },
    });
    this.receiver = new SnapshotReceiver({
      ...parts,
      onStored: (from, index, offset) =>
        driver.input(() => replica.snapshotChunkStored(from, index, offset, driver.time())),
      onComplete: (from, snapshot) => this.received(from, snapshot),
    });
    this.snapshotter = new Snapshotter({
      ...parts,
      latest,
      room: this.room,
      takesCheckpoints: this.takesCheckpoints,
      isInUse: (snapshot) => this.readers.has(snapshot),
      onStarted: (index) => emitter.emit('snapshot.started', { index }),
      onCompleted: (snapshot, durationMs) => this.taken(snapshot, durationMs),
      onFailed: (error, kind) => {
        logger.error({ err: error }, 'a snapshot failed');
        this.failure = { message: error.message, count: (this.failure?.count ?? 0) + 1, at: clock.now() };
        // Copies that keep failing must not hold up the checkpoints.
        if (kind === 'snapshot') this.retryAt = clock.now() + retryAfterMs;
        emitter.emit('snapshot.failed', { error: error.message });
      },
    });
    const { snapshotter, readers, sender } = this;
    const makeRoom = async (): Promise<void> => {
      await this.removing;
      await this.room?.require(this.latest?.stateBytes ?? 0);
    };
    this.copies = new Copies({
      ...parts,
      snapshotter,
      readers,
      sender,
      makeRoom,
      sendLogInstead: (peer) => this.sendLogInstead(peer),
    });
    // A restart may have interrupted a compaction.
    const soonMs = parts.latest === null ? Number.POSITIVE_INFINITY : 5 * options.electionTimeoutMaxMs;
    this.compactLater(Math.min(options.compactionIntervalMs, soonMs));
  }

  /**
   * Call at the start, to compact the log up to the snapshot. Older code may have applied those entries. A member that
   * lacks them must get the snapshot, because it would apply them with the current code.
   */
  dropCoveredEntries(): void {
    const { options, driver, replica } = this.parts;
    if (options.code.isReplayed && options.compactionIntervalMs > 0 && this.latest !== null) {
      driver.input(() => replica.compact(Number.POSITIVE_INFINITY));
    }
  }

  /**
   * Call at the start. If the latest snapshot is a checkpoint but the state machine no longer has `persistThrough`,
   * this takes a full snapshot, which has the whole state. The snapshotter reports a failure, and it is retried
   * later.
   */
  async replaceCheckpoint(): Promise<void> {
    if (!this.takesCheckpoints && this.snapshotter.hasWrongKind) await this.snapshotter.take().catch(() => {});
  }

  /** Takes a snapshot that covers `index`, which is applied. One that is already in progress may end before it. */
  async takeThrough(index: number): Promise<SnapshotResult> {
    const result = await this.snapshotter.take();
    return result.index < index ? this.snapshotter.take() : result;
  }

  /** Takes a snapshot, and compacts the log up to it. The snapshotter reports a failure. */
  dropAppliedEntries(): void {
    this.snapshotter.take().then(
      () => this.dropCoveredEntries(),
      () => {},
    );
  }

  /**
   * Carries out what consensus has requested for snapshots: starts sends, handles followers' responses, and stores
   * received chunks.
   */
  carryOut({ snapshotResponses, snapshotsWanted, chunks }: Effects): void {
    for (const { from, response } of snapshotResponses) this.sender.answered(from, response);
    for (const peer of snapshotsWanted) {
      if (isCheckpoint(this.latest)) void this.copies.send(peer);
      else this.sender.start(peer, this.latest!);
    }
    for (const chunk of chunks) this.receiver.receive(chunk);
    this.receiver.committed(this.parts.replica.commit);
  }

  /** Call inside an input of the driver. Serves an empty member from the log, if no snapshot can be sent to it. */
  private sendLogInstead(peer: string): boolean {
    const { replica, logger } = this.parts;
    if (!replica.sendWholeLog(peer)) return false;
    logger.warn(
      { peer },
      'the new member cannot get a copy of the state, so it applies the whole log with its own code. If a deploy has changed what an earlier command does, correct the failure of the snapshot, and then replace that member',
    );
    return true;
  }

  /** Streams a snapshot that covers `index`, through `encode`. The snapshot is kept for as long as it is read. */
  async *export(
    index: number,
    encode: (snapshot: SnapshotMetadata, stream: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>,
  ): AsyncGenerator<Uint8Array> {
    const needsCopy = this.takesCheckpoints || isCheckpoint(this.latest);
    const snapshot = await (needsCopy ? this.copies.read(index) : this.read(index));
    try {
      yield* encode(snapshot.metadata, this.parts.store.stream(snapshot));
    } catch (error) {
      if (needsCopy && isCorruption(error)) this.copies.corrupt(snapshot);
      throw error;
    } finally {
      this.readers.leave(snapshot);
    }
  }

  /**
   * Returns a snapshot that covers `index`. The caller is counted as a reader of the snapshot, and must release it with
   * `readers.leave`.
   */
  private async read(index: number): Promise<StoredSnapshot> {
    while ((this.latest?.metadata.index ?? 0) < index) await this.snapshotter.take();
    const snapshot = this.latest!;
    this.readers.add(snapshot);
    return snapshot;
  }

  /** Verifies the latest snapshot's chunk at `offset`, and returns the bytes read; 0 at its end. */
  async inspect(offset: number): Promise<number> {
    const snapshot = this.latest;
    if (snapshot === null || offset >= snapshot.metadata.size) return 0;
    this.readers.add(snapshot);
    try {
      return (await this.parts.store.readFrom(snapshot, offset)).length;
    } catch (error) {
      if (!isCorruption(error)) throw error;
      this.renew();
      return 0;
    } finally {
      this.readers.leave(snapshot);
    }
  }

  /** The latest snapshot is corrupt: replaces it as soon as a new entry is applied. */
  private renew(then?: () => void): void {
    const { logger } = this.parts;
    logger.error({ index: this.latest?.metadata.index }, 'the latest snapshot is corrupt; taking a new one');
    this.renewing ??= [];
    if (then !== undefined) this.renewing.push(then);
    this.parts.onStale();
  }

  private renewed(): void {
    const waiting = this.renewing ?? [];
    this.renewing = null;
    this.failure = null;
    for (const then of waiting) then();
  }

  /** Leadership has ended: stops all snapshot sends. */
  stopSending(): void {
    this.sender.stopAll();
  }

  async stop(): Promise<void> {
    this.sender.stopAll();
    this.parts.store.stop();
    await Promise.all([this.receiver.stop(), this.snapshotter.stop(), this.removing]);
  }

  /** The stored snapshot that `write` installs, which becomes the latest. */
  installing({ install }: LogWrite): StoredSnapshot | null {
    if (install === null) return null;
    if (this.latest !== null) this.replaced.push(this.latest);
    this.latest = { key: receivedKey(install), metadata: install };
    this.renewed();
    return this.latest;
  }

  /** The write that installed a received snapshot is durable: restores the state machine from it. */
  installed({ install }: LogWrite): void {
    if (install !== null && this.latest?.metadata === install) this.parts.applier.restoreFrom(this.latest);
  }

  /** The state machine has the state of an installed snapshot. */
  restored({ index, term }: SnapshotMetadata): void {
    const { clock, emitter, driver, replica } = this.parts;
    this.total++;
    this.lastAt = clock.now();
    emitter.emit('snapshot.restored', { index, term });
    // A newer snapshot may already be installing.
    if (index !== this.latest?.metadata.index) return;
    driver.input(() => replica.restored());
    for (const snapshot of this.replaced) if (!this.readers.has(snapshot)) this.discard(snapshot);
    this.replaced = [];
  }

  /**
   * Runs periodically, so that a due or corrupt snapshot is replaced even while nothing is applied. The followers that
   * need it may be required for any further commit.
   */
  considerAgain(applied: number): void {
    this.copies.poll();
    if (this.snapshotter.hasWrongKind) this.takeUnlessBusy();
    const isWanted = this.isDue || this.renewing !== null;
    if (isWanted && applied > (this.latest?.metadata.index ?? 0)) this.consider(applied);
  }

  /** The time since the latest snapshot or, without one, since the log's first entry. */
  get ageMs(): number {
    return this.parts.clock.now() - this.lastAt;
  }

  private get isDue(): boolean {
    const { snapshotIntervalMs } = this.parts.options;
    return snapshotIntervalMs > 0 && this.ageMs >= snapshotIntervalMs;
  }

  /** Takes a snapshot when the log has grown enough, or when the last one is old enough. */
  consider(applied: number): void {
    if (this.isWanted(applied)) this.takeUnlessBusy();
  }

  /** The last failure, while it is recent or a snapshot is still needed. */
  failureAt(applied: number): SnapshotFailure | null {
    const { failure } = this;
    if (failure === null || this.parts.clock.now() - failure.at < failureCountsMs) return failure;
    return applied > (this.latest?.metadata.index ?? 0) && this.isWanted(applied) ? failure : null;
  }

  private isWanted(applied: number): boolean {
    const { options, replica, applier } = this.parts;
    // A persistent state machine replays nothing.
    const replayMs = isMethod(options.stateMachine.lastApplied) ? 0 : applier.replayMs;
    return this.isDue || this.renewing !== null || wantsSnapshot(replica, applied, options, replayMs);
  }

  takeUnlessBusy(): void {
    if (this.snapshotter.busy || this.parts.clock.now() < this.retryAt) return;
    // A failure was reported by the snapshotter.
    this.snapshotter.take(this.takesCheckpoints ? 0 : this.latest?.metadata.size).catch(() => {});
  }

  /** Periodically compacts the entries that were kept for a lagging follower. */
  private compactLater(delayMs: number): void {
    const { options, clock, driver, replica } = this.parts;
    if (options.compactionIntervalMs === 0) return;
    clock.setTimer(() => {
      const index = replica.log.snapshot?.index ?? 0;
      driver.input(() => replica.compact(this.compactableIndex(index)));
      this.compactLater(options.compactionIntervalMs);
    }, delayMs);
  }

  /** How far the log may be compacted with a snapshot at `index`. */
  private compactableIndex(index: number): number {
    const { options, clock, replica, disk } = this.parts;
    if (options.compactionIntervalMs === 0) return 0;
    const target = compactionTarget(replica, index, options, clock.now() - options.electionTimeoutMaxMs);
    const stateBytes = this.latest?.stateBytes;
    return stateBytes === undefined || disk.isLow
      ? target
      : Math.min(target, catchUpIndex(replica, stateBytes, clock.now()));
  }

  private received(from: string, snapshot: SnapshotMetadata): void {
    const { driver, replica, applier } = this.parts;
    driver.input(() => {
      if (replica.installSnapshot(from, snapshot, driver.time())) applier.holdForRestore();
      else this.discard({ key: receivedKey(snapshot), metadata: snapshot });
    });
  }

  private discard({ key, metadata }: StoredSnapshot): void {
    const { store, onFailure } = this.parts;
    this.removing = this.removing.then(() => store.remove(key, metadata.size)).catch(onFailure);
  }

  private taken(snapshot: StoredSnapshot, durationMs: number): void {
    const { metadata } = snapshot;
    const { driver, replica, clock, emitter } = this.parts;
    if (metadata.index < (this.latest?.metadata.index ?? 0)) {
      // A newer snapshot was received meanwhile.
      if (replica.installing === null) this.discard(snapshot);
      else this.replaced.push(snapshot);
      return;
    }
    this.latest = snapshot;
    this.renewed();
    this.lastAt = clock.now();
    this.total++;
    driver.input(() => replica.snapshotTaken(metadata, this.compactableIndex(metadata.index)));
    const { index, term, size: bytes } = metadata;
    emitter.emit('snapshot.completed', { index, term, bytes, durationMs });
  }
}
