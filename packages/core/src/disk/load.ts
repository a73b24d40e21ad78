import { type Configuration, type EntryBlock, EntryType, type Member, RaftError, type Storage } from '@raft/base';
import type { HardState } from '../consensus/state/effects.js';
import { RaftLog } from '../log/raft-log.js';
import { checkRequestVersion } from '../log/session-entry.js';
import { isAfter, type LogPosition } from '../log/terms.js';
import { checkNotOverwritten, streamEither } from './checkpoint.js';
import type { DurableLog } from './durable-log.js';
import type { Identity } from './identity.js';
import { formationKey, hardStateKey, identityKey, logStartKey, logTailKey, promiseKey, snapshotKey } from './keys.js';
import { corruptRecord, isCorruption, readRecord } from './record.js';
import { readThrough, readThroughSessions } from './snapshot-format.js';
import type { SnapshotStore, StoredSnapshot } from './snapshot-store.js';

/** The intact part of a node's stored state. */
export interface StoredState {
  /** Null at the first start, and when it cannot be read. */
  readonly identity: Identity | null;
  readonly hardState: HardState;
  readonly log: RaftLog;
  readonly snapshot: StoredSnapshot | null;
  /** Wall-clock time of the oldest entry that a leader wrote; null when there is none. */
  readonly oldestEntryAt: number | null;
  /** The times of the newest entry that a leader wrote, or else of the snapshot. */
  readonly lastTimes: { readonly clusterTime: number; readonly wallTime: number } | undefined;
  /** The members, even if only the metadata of a corrupt snapshot lists them. */
  readonly members: readonly Member[];
  /** The names of the records known to be corrupt or missing. */
  readonly damaged: readonly string[];
  /**
   * The storage is corrupt, or was and may not be fully repaired. A persistent state machine can then be ahead of the
   * log.
   */
  readonly isCorrupt: boolean;
  /** An earlier start has begun to have the log repaired by other members, and the log still ends too early. */
  readonly isRepairUnfinished?: boolean;
  /**
   * Whether the node may have forgotten its term, its vote or which entries it acknowledged. It must then rejoin under
   * a new incarnation (storage identity).
   */
  readonly forgot: boolean;
}

export interface StoredStateParts {
  readonly storage: Storage;
  readonly durable: DurableLog;
  readonly snapshots: SnapshotStore;
  readonly logCacheBytes: number;
  /** The state machine's `lastApplied`. */
  readonly machineApplied: number;
  /** See `OpenedStorage`: terms, votes and entries may be missing without a trace in the records. */
  readonly lostWrites: boolean;
  /** The state differed from the majority's: snapshot and log are set aside, so that a leader sends its own. */
  readonly hasDiverged?: boolean;
}

/**
 * Loads the stored state. It trusts nothing corrupt and deletes nothing: from the first corrupt record on, the log
 * stays on disk until a leader has resent those entries. See docs/internals/identity.md.
 */
export class StoredStateReader {
  private readonly damaged: string[] = [];
  /** The configuration in the metadata of a corrupt snapshot. */
  private lost: Configuration | null = null;
  private oldestEntryAt: number | null = null;
  private lastTimes: StoredState['lastTimes'];

  constructor(private readonly parts: StoredStateParts) {}

  async read(): Promise<StoredState> {
    const { lostWrites } = this.parts;
    if (lostWrites) this.damaged.push('latest synced writes');
    const identity = await this.find<Identity>(identityKey, 'identity');
    const hardState = await this.find<HardState>(hardStateKey, 'term and vote');
    const tail = await this.find<LogPosition>(logTailKey, 'end of the log');
    const promise = await this.find<LogPosition>(promiseKey, 'promised end of the log');
    const formation = await this.find(formationKey, 'founding promise');
    const { log, snapshot } = this.unlessDiverged(await this.readLog());
    const { damaged, lost } = this;
    const members = (log.configuration.members.length > 0 ? log.configuration : lost)?.members ?? [];
    const ofSnapshot = snapshot && { clusterTime: snapshot.metadata.clusterTime, wallTime: snapshot.metadata.created };
    const lastTimes = this.lastTimes ?? ofSnapshot ?? undefined;
    const found = {
      identity: identity ?? null,
      log,
      snapshot,
      members,
      damaged,
      oldestEntryAt: this.oldestEntryAt,
      lastTimes,
    };
    const isEmpty = log.lastIndex === 0 && damaged.length === 0;
    if (isEmpty && identity === undefined && hardState === undefined && tail === undefined) {
      return { ...found, hardState: { term: 0, vote: null }, isCorrupt: false, forgot: false };
    }
    const end = { index: log.lastIndex, term: log.lastTerm };
    // The bootstrap record matters only to a node that has never had a log.
    const lostBootstrapRecord = formation == null && tail?.index === 0;
    // Identity, term and vote, and the end of the log are written at the first start, so a missing one was lost. In all
    // of these cases the node cannot tell what it has voted for or acknowledged.
    if (
      identity == null ||
      hardState == null ||
      tail == null ||
      promise === null ||
      lostBootstrapRecord ||
      lostWrites
    ) {
      const term = Math.max(hardState?.term ?? 0, end.term);
      return { ...found, hardState: { term, vote: null }, isCorrupt: true, forgot: true };
    }
    const promised = promise !== undefined && isAfter(promise, tail) ? promise : tail;
    if (isAfter(promised, end)) log.promised = promised;
    const isRepairUnfinished = (promise?.index ?? 0) > end.index;
    const isCorrupt = damaged.length > 0 || !log.isWhole || identity.formerly.length > 0 || isRepairUnfinished;
    return { ...found, hardState, isCorrupt, isRepairUnfinished, forgot: false };
  }

  private async find<T>(key: Uint8Array, name: string): Promise<T | null | undefined> {
    const found = await readRecord<T>(this.parts.storage, key);
    if (found === null) this.damaged.push(name);
    return found;
  }

  private unlessDiverged(read: Pick<StoredState, 'log' | 'snapshot'>): Pick<StoredState, 'log' | 'snapshot'> {
    const { configuration } = read.log;
    if (this.parts.hasDiverged !== true || configuration.members.length < 2) return read;
    this.lost = configuration;
    this.parts.durable.distrustFrom(0);
    return { log: new RaftLog(), snapshot: null };
  }

  private async readLog(): Promise<Pick<StoredState, 'log' | 'snapshot'>> {
    const pointer = await this.find<StoredSnapshot>(snapshotKey, 'snapshot');
    const start = await this.find<LogPosition>(logStartKey, 'start of the log');
    if (pointer != null && (await this.isUsable(pointer))) {
      const { metadata } = pointer;
      // No start record means that the log was never compacted.
      const begins = start === undefined ? { index: 0, term: 0 } : (start ?? undefined);
      let log = await this.readBlocks(new RaftLog(metadata, begins));
      // Entries that the snapshot covers are not needed, so corruption among them is skipped.
      if (log.lastIndex < metadata.index) log = await this.readBlocks(new RaftLog(metadata));
      return { log, snapshot: pointer };
    }
    this.lost = pointer?.metadata.configuration ?? null;
    if ((start?.index ?? 0) === 0) return { log: await this.readBlocks(new RaftLog()), snapshot: null };
    // The remaining entries are useless without the snapshot.
    this.parts.durable.distrustFrom(0);
    return { log: new RaftLog(), snapshot: null };
  }

  /**
   * Verifies the entire snapshot before the state machine gets any of it. A persistent state machine that is past the
   * snapshot does not restore it, so only the sessions are read.
   */
  private async isUsable(snapshot: StoredSnapshot): Promise<boolean> {
    const { index } = snapshot.metadata;
    const stream = streamEither(this.parts.snapshots, snapshot);
    try {
      const reading = this.parts.machineApplied >= index ? readThroughSessions(stream) : readThrough(stream);
      await reading.catch(async (error: unknown) => {
        if (RaftError.from(error).code === 'RAFT_UNSUPPORTED_VERSION') {
          await checkNotOverwritten(this.parts.snapshots, snapshot);
        }
        throw error;
      });
      return true;
    } catch (error) {
      if (!isCorruption(error)) throw error;
      this.damaged.push(`snapshot ${index}`);
      return false;
    } finally {
      await stream.return(undefined);
    }
  }

  /** Fills the log up to the first record that is corrupt, missing, or does not continue the previous one. */
  private async readBlocks(log: RaftLog): Promise<RaftLog> {
    const { storage, durable, logCacheBytes } = this.parts;
    durable.distrustFrom(Number.POSITIVE_INFINITY);
    try {
      for await (const block of durable.blocks(log.firstIndex)) {
        if (block.term < log.lastTerm) throw corruptRecord(storage, `log entry ${log.lastIndex + 1}`);
        checkSessionVersions(block);
        if (block.wallTime > 0) {
          this.oldestEntryAt ??= block.wallTime;
          this.lastTimes = { clusterTime: block.clusterTime, wallTime: block.wallTime };
        }
        log.append(block.slice(Math.max(block.firstIndex, log.firstIndex), block.lastIndex));
        log.cache.evict(logCacheBytes, log.lastIndex);
      }
    } catch (error) {
      if (!isCorruption(error)) throw error;
      this.damaged.push(String(error.details.record ?? `log entry ${log.lastIndex + 1}`));
      durable.distrustFrom(log.lastIndex + 1);
    }
    return log;
  }
}

/** An entry of a newer format must fail the start, rather than stop the node after it has voted and acknowledged. */
function checkSessionVersions(block: EntryBlock): void {
  if (!block.has(EntryType.session)) return;
  for (const { type, data } of block.entries()) if (type === EntryType.session) checkRequestVersion(data);
}
