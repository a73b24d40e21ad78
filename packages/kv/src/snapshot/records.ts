/**
 * Formats 2 to 5 have these records, in this order, each after its kind. Fields are `SnapshotWriter`'s numbers and
 * texts.
 *
 *     0 header   change number, sequence; the history's start (read, watch, number) and limits (changes, bytes)
 *     1 lease    id, TTL, deadline, its `LeaseForm`, and its owner if it has one; ascending by id
 *     2 key      key, value                                                ascending by key
 *     3 change   key, version, change number, 0, or 1 and previous value, or 2 if that was dropped; oldest first
 *     4 etcd     compacted change number, count, and that many member ids with their client URLs; only if there are any
 *     5 limits   the start of all changes (read, watch, number), how many come before the shared ones, and the JSON of
 *                the cluster's limits, the members' quotas and the dates of job ids; from format 3.
 *                From format 5 also the quota's `FullMark`
 *     6 access   the JSON of the users and roles; from format 3, and only if they were ever changed
 *     7 clock    the fingerprint, and the JSON of the `ElapsedClock`; from format 4
 *
 * A key is 0 and UTF-8, or 1 and UTF-16 if it is not well-formed. A value is text, version, lease, modified, created,
 * writes. A change's new value is not written: it is the previous value of the key's next change, or its current one.
 * Bytes are in their portable form in format 2, and as stored from format 3.
 */

import { AccessModel } from '../access/model.js';
import type { AccessImage } from '../access/types.js';
import { MapState } from '../map-state.js';
import type { FullMark } from '../quota.js';
import type { DateMark } from '../recipes/queue/dates.js';
import type { Change } from '../store/change.js';
import { type HistoryStart, raise, raisePast } from '../store/history.js';
import type { Lease } from '../store/leases.js';
import type { KvLimits } from '../store/limits.js';
import { droppedRecord, type KvRecord, recordOf } from '../store/record.js';
import { isBytes, portableOf, storedOf } from '../store/value.js';
import { TreeBuilder } from '../tree/builder.js';
import { since } from '../versions.js';
import type { BlockReader, RecordDecoder } from './block-reader.js';
import { corrupt } from './format.js';
import { SnapshotWriter, section } from './writer.js';

const Kind = { header: 0, lease: 1, key: 2, change: 3, etcd: 4, limits: 5, access: 6, clock: 7 } as const;
const LeaseForm = { granted: 0, claim: 1, owned: 2, ttl: 3 } as const;
const leaseKinds = ['granted', 'claim', 'granted', 'ttl'] as const;
const Previous = { none: 0, present: 1, dropped: 2 } as const;

/**
 * Limits the changes that a snapshot stores from before the history that all members share. They are stored without
 * values, and each counts as its key plus `overheadBytes`. The limit is small, because the disk holds several
 * snapshots.
 */
const older = { maxBytes: 2 * 1024 * 1024, overheadBytes: 22 };

/** Captures the state at the call, and encodes it lazily, in the format of its application version. */
export function encodeRecords(map: MapState): Generator<Uint8Array> {
  const { store, access } = map;
  const fingerprint = map.rules.fingerprint.value;
  const { clusterLimits, memberQuotas } = map.settings;
  const clock = JSON.stringify(store.clock);
  const { tree, leases, history, changeNumber, sequence, compactedNumber, version: format } = store;
  const urls = [...store.clientUrls];
  const { shared, limits } = history;
  const header = [changeNumber, sequence, shared.read, shared.watch, shared.number, limits.maxChanges, limits.maxBytes];
  const keyView = tree.view();
  const leaseView = leases.view();
  const changes = history.sharedChanges();
  const candidates = history.olderChanges(Math.ceil(older.maxBytes / older.overheadBytes) + 1);
  const reach = { ...history.reach };
  const { marks } = map.queues.dates;
  const optional = map.fullMark !== undefined ? [marks, map.fullMark] : marks.length > 0 ? [marks] : [];
  const settings = JSON.stringify([clusterLimits, [...memberQuotas], ...optional]);
  const writer = new SnapshotWriter();

  function* blocks(): Generator<Uint8Array> {
    yield writer.start(format);
    writeNumbers(writer, [Kind.header, ...header]);
    writer.endRecord();
    yield* section(writer, leaseView, writeLease);
    yield* section(writer, keyView, (_, key, record) => writePair(writer, key, record, format));
    const olderChanges = newestThatFit(candidates, reach);
    for (const change of olderChanges) if (writeChange(writer, withoutValue(change), format)) yield writer.take();
    for (const change of changes) if (writeChange(writer, change, format)) yield writer.take();
    if (compactedNumber > 0 || urls.length > 0) {
      writeNumbers(writer, [Kind.etcd, compactedNumber, urls.length]);
      for (const text of urls.flat()) writeKey(writer, text);
      writer.endRecord();
    }
    if (format >= since.clusterLimits) {
      writeNumbers(writer, [Kind.limits, reach.read, reach.watch, reach.number, olderChanges.length]);
      writer.text(settings);
      writer.endRecord();
    }
    if (!access.isInitial) {
      writer.number(Kind.access);
      writer.text(JSON.stringify(access.image));
      writer.endRecord();
    }
    if (format >= since.elapsedClock) {
      writeNumbers(writer, [Kind.clock, fingerprint]);
      writer.text(clock);
      writer.endRecord();
    }
    yield* writer.finish();
  }
  return blocks();
}

function writeNumbers(writer: SnapshotWriter, numbers: readonly number[]): void {
  for (const number of numbers) writer.number(number);
}

function withoutValue(change: Change): Change {
  return change.previous === undefined ? change : { ...change, previous: droppedRecord };
}

/**
 * Returns the newest changes that fit into `older.maxBytes`. Advances `reach`, the start of the snapshot's history,
 * past the changes that are left out.
 */
function newestThatFit(changes: readonly Change[], reach: HistoryStart): readonly Change[] {
  let bytes = 0;
  const last = changes.findLastIndex(({ key }) => {
    bytes += Buffer.byteLength(key) + older.overheadBytes;
    return bytes > older.maxBytes;
  });
  if (last >= 0) raisePast(reach, changes[last]!);
  return changes.slice(last + 1);
}

function writeLease(writer: SnapshotWriter, id: string, { ttlMs, deadline, kind, owner }: Lease): void {
  writer.number(Kind.lease);
  writer.text(id);
  writer.number(ttlMs);
  writer.number(deadline);
  writer.number(owner !== undefined ? LeaseForm.owned : LeaseForm[kind]);
  if (owner !== undefined) writer.text(owner);
}

function writePair(writer: SnapshotWriter, key: string, record: KvRecord, format: number): void {
  writer.number(Kind.key);
  writeKey(writer, key);
  writeRecord(writer, record, format);
}

/** Returns whether the block is full. */
function writeChange(writer: SnapshotWriter, { key, version, number, previous }: Change, format: number): boolean {
  writer.number(Kind.change);
  writeKey(writer, key);
  writer.number(version);
  writer.number(number);
  writer.number(
    previous === undefined ? Previous.none : previous === droppedRecord ? Previous.dropped : Previous.present,
  );
  if (previous !== undefined && previous !== droppedRecord) writeRecord(writer, previous, format);
  return writer.endRecord();
}

function writeKey(writer: SnapshotWriter, key: string): void {
  const isIllFormed = /\p{Surrogate}/u.test(key);
  writer.number(Number(isIllFormed));
  writer.text(key, isIllFormed ? 'utf16le' : 'utf8');
}

function readKey(reader: BlockReader): string {
  const isIllFormed = reader.number() === 1;
  return reader.text(reader.u32(), isIllFormed ? 'utf16le' : 'utf8');
}

function writeRecord(writer: SnapshotWriter, record: KvRecord, format: number): void {
  if (format >= since.unparsedValues && isBytes(record.text)) writer.text(record.text, 'latin1');
  else writer.text(portableOf(record.text));
  writer.number(record.version);
  writer.text(record.lease);
  writer.number(record.modified);
  writer.number(record.created);
  writer.number(record.writes);
}

function readRecord(reader: BlockReader, key: string): KvRecord {
  return recordOf(
    key,
    storedOf(reader.value()),
    reader.number(),
    reader.text(),
    reader.number(),
    reader.number(),
    reader.number(),
  );
}

function readStart(reader: BlockReader): HistoryStart {
  return { read: reader.number(), watch: reader.number(), number: reader.number() };
}

export class RecordsDecoder implements RecordDecoder {
  readonly #builder = new TreeBuilder<KvRecord>();
  readonly #map: MapState;
  readonly #changes: Omit<Change, 'record'>[] = [];
  #shared: HistoryStart | undefined;
  #older: { readonly reach: HistoryStart; readonly count: number } | undefined;

  constructor(format: number) {
    this.#map = new MapState(format);
  }

  read(reader: BlockReader): void {
    const { store } = this.#map;
    const kind = reader.number();
    if (kind === Kind.key) this.#readPair(reader);
    else if (kind === Kind.change) this.#readChange(reader);
    else if (kind === Kind.lease) {
      const id = reader.text();
      const ttlMs = reader.number();
      const deadline = reader.number();
      const form = reader.number();
      const lease = { id, ttlMs, deadline, kind: leaseKinds[form]! };
      store.leases.set(form === LeaseForm.owned ? { ...lease, owner: reader.text() } : lease);
    } else if (kind === Kind.etcd) {
      store.compactedNumber = reader.number();
      for (let left = reader.number(); left > 0; left--) store.clientUrls.set(readKey(reader), readKey(reader));
    } else if (kind === Kind.header) {
      store.changeNumber = reader.number();
      store.sequence = reader.number();
      this.#shared = readStart(reader);
      store.history.limits = { maxChanges: reader.number(), maxBytes: reader.number() };
    } else if (kind === Kind.limits && store.version >= since.clusterLimits) this.#readLimits(reader);
    else if (kind === Kind.access && store.version >= since.users) {
      this.#map.access = AccessModel.of(JSON.parse(reader.text()) as AccessImage);
    } else if (kind === Kind.clock && store.version >= since.elapsedClock) {
      this.#map.rules.fingerprint.value = reader.number();
      Object.assign(store.clock, JSON.parse(reader.text()));
    } else throw corrupt(`it has a record of the unknown kind ${kind}`);
  }

  finish(): MapState {
    const shared = this.#shared;
    if (shared === undefined) throw corrupt('it has no header');
    const { reach = shared, count: olderCount = 0 } = this.#older ?? {};
    this.#map.store.tree = this.#builder.build();
    const { tree, history } = this.#map.store;
    const later = new Map<string, KvRecord | undefined>();
    const changes = this.#changes.reverse().map(({ key, version, number, previous }): Change => {
      const record = later.has(key) ? later.get(key) : tree.get(key);
      later.set(key, previous);
      return { key, version, number, record, previous };
    });
    history.load(changes.reverse(), olderCount);
    history.raiseStart(reach.read, reach.watch, reach.number);
    for (const start of [history.shared, history.complete]) raise(start, shared.read, shared.watch, shared.number);
    return this.#map;
  }

  #readLimits(reader: BlockReader): void {
    const { settings, queues } = this.#map;
    this.#older = { reach: readStart(reader), count: reader.number() };
    const [limits, quotas, marks = [], fullMark] = JSON.parse(reader.text()) as [
      Partial<KvLimits>,
      [string, number][],
      DateMark[]?,
      FullMark?,
    ];
    settings.clusterLimits = limits;
    settings.memberQuotas = new Map(quotas);
    queues.dates.marks = marks;
    this.#map.fullMark = fullMark;
  }

  #readChange(reader: BlockReader): void {
    const key = readKey(reader);
    const version = reader.number();
    const number = reader.number();
    const form = reader.number();
    const dropped = form === Previous.dropped ? droppedRecord : undefined;
    this.#changes.push({
      key,
      version,
      number,
      previous: form === Previous.present ? readRecord(reader, key) : dropped,
    });
  }

  #readPair(reader: BlockReader): void {
    const key = readKey(reader);
    const record = readRecord(reader, key);
    if (!this.#builder.add(key, record)) throw corrupt('its keys are not in order');
    this.#map.load(key, record);
  }
}
