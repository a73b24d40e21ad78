import type { EntryBlock, KeyValue, SnapshotMetadata } from '@raft/base';
import { indexIn, replayKey } from '../../disk/keys.js';
import { corruptRecord } from '../../disk/record.js';
import { encodeBackup, historyFrames } from '../../offline/backup-format.js';
import { encodeRecords } from '../../offline/history-format.js';
import { endsInTime } from '../../util/release.js';
import type { ContextWith } from '../shared/shared-parts.js';
import type { Snapshots } from './snapshots.js';

const pollMs = 500;
/** How long a stop waits for the reader to take the last entries. */
const stopMs = 1_000;
const maxEntries = 8_192;
const maxBytes = 512 * 1024;
const flush = new Uint8Array();

export interface HistoryReader {
  onSnapshot(snapshot: SnapshotMetadata): void;
  /** Whether the stream should end, after this many uncompressed bytes of entries. */
  isFull(snapshot: SnapshotMetadata, bytes: number): boolean;
}

export interface HistorySourceParts extends ContextWith<'durable' | 'applied'> {
  readonly snapshots: Pick<Snapshots, 'export' | 'latest' | 'takeUnlessBusy'>;
  readonly replayGuard: object | null;
}

/** Streams the latest snapshot, and then follows the log. Nothing waits for the reader. */
export class HistorySource {
  #isStopped = false;
  #wake = (): void => {};
  #ended: Promise<void> | undefined;

  constructor(private readonly parts: HistorySourceParts) {}

  /**
   * The bytes of one history file, for one reader at a time. An empty chunk asks for a sync. The stream ends when the node
   * stops, when the log no longer has the next entry, or when it is full. A full one first reaches the latest snapshot, so
   * that the next stream leaves no gap.
   */
  async *stream(reader: HistoryReader): AsyncGenerator<Uint8Array> {
    const { snapshots, options, replica, applied, nodeId } = this.parts;
    while (!this.#hasState && !this.#isStopped) {
      await this.#until((reached) => applied.add(applied.current + 1, { settled: false, reached }));
    }
    if (this.#isStopped) return;
    const ended = Promise.withResolvers<void>();
    this.#ended = ended.promise;
    try {
      let start!: SnapshotMetadata;
      yield* snapshots.export(1, (snapshot, stream) => {
        start = snapshot;
        replica.log.archivedTo = snapshot.index;
        reader.onSnapshot(snapshot);
        return encodeBackup({ clusterId: options.clusterId, nodeId, snapshot }, stream, 'history');
      });
      yield* this.#follow(start, reader);
    } finally {
      replica.log.archivedTo = Number.POSITIVE_INFINITY;
      ended.resolve();
    }
  }

  /** Call it after the last entry is applied and recorded, while the storage is open. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#wake();
    const ended = this.#ended;
    if (ended !== undefined) await endsInTime(() => ended, this.parts.clock, stopMs);
  }

  /** Until its indexes have jumped, a restored or recovered node has the state of the lost cluster. */
  get #hasState(): boolean {
    const { replica, applied } = this.parts;
    return replica.hasCluster && replica.installing === null && applied.current >= Math.max(1, replica.restoredIndex);
  }

  async *#follow(start: SnapshotMetadata, reader: HistoryReader): AsyncGenerator<Uint8Array> {
    const { snapshots, applied, replica, clock } = this.parts;
    let record: KeyValue = { key: replayKey(start.index + 1), value: flush };
    let last = start.index;
    let bytes = 0;
    let fullAt = Number.POSITIVE_INFINITY;
    for (let isLast = false; !isLast;) {
      isLast = this.#isStopped;
      const nextAt = clock.now() + pollMs;
      const end = Math.min(applied.current, replica.writes.durableIndex);
      do {
        const blocks = await this.#blocks(last + 1, end);
        last = blocks.at(-1)?.lastIndex ?? last;
        const records = await this.#recordsFrom(record, last);
        record = records.at(-1) ?? record;
        replica.log.archivedTo = last;
        const encoded = encodeRecords(blocks, records);
        bytes += encoded.length;
        yield* historyFrames(encoded);
        isLast ||= last < replica.log.start.index;
      } while (last < end && last >= replica.log.start.index);
      yield flush;
      if (bytes > 0 && reader.isFull(start, bytes)) fullAt = Math.min(fullAt, last);
      const next = snapshots.latest!.metadata.index;
      if (fullAt <= next && next <= last) return;
      if (next < fullAt && fullAt <= last && !this.#isStopped) snapshots.takeUnlessBusy();
      if (!isLast && !this.#isStopped)
        await this.#until((wake) => clock.setTimer(wake, Math.max(0, nextAt - clock.now())));
    }
  }

  /** None if the log no longer has the entry `first`. */
  async #blocks(first: number, end: number): Promise<EntryBlock[]> {
    const { durable, replica, storage } = this.parts;
    const { log } = replica;
    if (first > end) return [];
    const count = Math.min(maxEntries, end - first + 1);
    const blocks = log.cache.from(first, count, maxBytes) ?? (await durable.read(first, count, maxBytes, log.sizes));
    if (blocks.length === 0 && first >= log.firstIndex) throw corruptRecord(storage, `log entry ${first}`);
    return blocks;
  }

  /** The new replay records up to entry `last`. The one that was read last is new again when it gets its digests. */
  async #recordsFrom({ key, value }: KeyValue, last: number): Promise<KeyValue[]> {
    if (this.parts.replayGuard === null || indexIn(key) > last) return [];
    const records = await this.parts.storage.getRange(key, replayKey(last + 1));
    return records.filter((record) => Buffer.compare(record.value, value) !== 0);
  }

  /** A stop ends the wait too. */
  #until(wait: (wake: () => void) => void): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
      wait(resolve);
    });
  }
}
