/**
 * Formats 2 and 3 have these records, in this order, each after its kind. Fields are `SnapshotWriter`'s numbers and texts.
 *
 *     0 header   change number, sequence; the history's start (read, watch, number) and limits (changes, bytes)
 *     1 lease    id, TTL, deadline, 0, or 1 if implicit, or 2 and its owner      ascending by id
 *     2 key      key, value                                                ascending by key
 *     3 change   key, version, change number, 0, or 1 and previous value, or 2 if that was dropped; oldest first
 *     4 etcd     compacted change number, count, and that many member ids with their client URLs; only if there are any
 *     5 limits   the start of all changes (read, watch, number), how many come before the shared ones, and the JSON of the cluster's
 *                limits, the members' quotas and the dates of job ids; only in format 3
 *     6 access   the JSON of the users and roles; only in format 3, and only if they were ever changed
 *
 * A key is 0 and UTF-8, or 1 and UTF-16 if it is not well-formed. A value is text, version, lease, modified, created, writes. A
 * change's new value is not written: it is the previous value of the key's next change, or its current one. Bytes are in their
 * portable form in format 2, and as stored in format 3.
 */
import { AccessModel } from '../access/model.js';
import type { AccessImage } from '../access/types.js';
import type { DateMark } from '../recipes/queue/dates.js';
import type { Change } from '../store/change.js';
import { History, type HistoryStart, raise, raisePast } from '../store/history.js';
import { type Lease, Leases } from '../store/leases.js';
import type { KvLimits } from '../store/limits.js';
import { droppedRecord, type KvRecord, recordOf } from '../store/record.js';
import { KeySizes } from '../store/size.js';
import { Store } from '../store/store.js';
import { isBytes, portableOf, storedOf } from '../store/value.js';
import { TreeBuilder } from '../tree/builder.js';
import type { BlockReader, RecordDecoder } from './block-reader.js';
import { corrupt } from './format.js';
import { SnapshotWriter, section } from './writer.js';

const Kind = { header: 0, lease: 1, key: 2, change: 3, etcd: 4, limits: 5, access: 6 } as const;
const LeaseForm = { granted: 0, implicit: 1, owned: 2 } as const;
const Previous = { none: 0, present: 1, dropped: 2 } as const;

/** A snapshot has this much of the history's older changes, without their values. It must stay small, since the disk holds several. */
const older = { maxBytes: 2 * 1024 * 1024, overheadBytes: 22 };

/** Captures the state at the call, and encodes it lazily, in the format of its application version. */
export function encodeRecords(store: Store): Generator<Uint8Array> {
  const { tree, leases, history, changeNumber, sequence, compactedNumber, access, level: format } = store;
  const urls = [...store.clientUrls];
  const { shared, limits } = history;
  const header = [changeNumber, sequence, shared.read, shared.watch, shared.number, limits.maxChanges, limits.maxBytes];
  const [keyView, leaseView, changes] = [tree.view(), leases.view(), history.sharedChanges()];
  const candidates = history.olderChanges(Math.ceil(older.maxBytes / older.overheadBytes) + 1);
  const reach = { ...history.reach };
  const { marks } = store.queues.dates;
  const settings = JSON.stringify([store.clusterLimits, [...store.memberQuotas], ...(marks.length > 0 ? [marks] : [])]);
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
    if (format >= 3) {
      writeNumbers(writer, [Kind.limits, reach.read, reach.watch, reach.number, olderChanges.length]);
      writer.text(settings);
      writer.endRecord();
    }
    if (!access.isInitial) {
      writer.number(Kind.access);
      writer.text(JSON.stringify(access.image));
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

/** Raises `reach` past those that do not. */
function newestThatFit(changes: readonly Change[], reach: HistoryStart): readonly Change[] {
  let bytes = 0;
  const last = changes.findLastIndex(({ key }) => {
    bytes += Buffer.byteLength(key) + older.overheadBytes;
    return bytes > older.maxBytes;
  });
  if (last >= 0) raisePast(reach, changes[last]!);
  return changes.slice(last + 1);
}

function writeLease(writer: SnapshotWriter, id: string, { ttlMs, deadline, isImplicit, owner }: Lease): void {
  writer.number(Kind.lease);
  writer.text(id);
  writer.number(ttlMs);
  writer.number(deadline);
  writer.number(owner !== undefined ? LeaseForm.owned : isImplicit ? LeaseForm.implicit : LeaseForm.granted);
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
  if (format >= 3 && isBytes(record.text)) writer.text(record.text, 'latin1');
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
  readonly #leases = new Leases();
  readonly #sizes = new KeySizes();
  readonly #changes: Omit<Change, 'record'>[] = [];
  #header: (Pick<History, 'shared' | 'limits'> & Pick<Store, 'changeNumber' | 'sequence'>) | undefined;
  #limits: { readonly reach: HistoryStart; readonly olderCount: number; readonly settings: string } | undefined;
  #access = new AccessModel();
  #fingerprint = 0;
  #compactedNumber = 0;
  readonly #clientUrls = new Map<string, string>();

  constructor(private readonly format: number) {}

  read(reader: BlockReader): void {
    const kind = reader.number();
    if (kind === Kind.key) this.#readPair(reader);
    else if (kind === Kind.change) this.#readChange(reader);
    else if (kind === Kind.lease) {
      const [id, ttlMs, deadline, form] = [reader.text(), reader.number(), reader.number(), reader.number()];
      const lease = { id, ttlMs, deadline, isImplicit: form === LeaseForm.implicit };
      this.#leases.set(form === LeaseForm.owned ? { ...lease, owner: reader.text() } : lease);
    } else if (kind === Kind.etcd) {
      this.#compactedNumber = reader.number();
      for (let left = reader.number(); left > 0; left--) this.#clientUrls.set(readKey(reader), readKey(reader));
    } else if (kind === Kind.header) {
      this.#header = {
        changeNumber: reader.number(),
        sequence: reader.number(),
        shared: readStart(reader),
        limits: { maxChanges: reader.number(), maxBytes: reader.number() },
      };
    } else if (kind === Kind.limits && this.format >= 3) {
      this.#limits = { reach: readStart(reader), olderCount: reader.number(), settings: reader.text() };
    } else if (kind === Kind.access && this.format >= 3) {
      this.#access = AccessModel.of(JSON.parse(reader.text()) as AccessImage);
    } else throw corrupt(`it has a record of the unknown kind ${kind}`);
  }

  finish(): Store {
    if (this.#header === undefined) throw corrupt('it has no header');
    const { changeNumber, sequence, shared, limits } = this.#header;
    const { reach = shared, olderCount = 0, settings = '[{},[]]' } = this.#limits ?? {};
    const tree = this.#builder.build();
    const later = new Map<string, KvRecord | undefined>();
    const changes = this.#changes.reverse().map(({ key, version, number, previous }): Change => {
      const record = later.has(key) ? later.get(key) : tree.get(key);
      later.set(key, previous);
      return { key, version, number, record, previous };
    });
    const history = new History();
    history.load(changes.reverse(), olderCount);
    history.limits = limits;
    history.raiseStart(reach.read, reach.watch, reach.number);
    for (const start of [history.shared, history.complete]) raise(start, shared.read, shared.watch, shared.number);
    const store = new Store(tree, this.#leases, history);
    const [clusterLimits, quotas, marks = []] = JSON.parse(settings) as [
      Partial<KvLimits>,
      [string, number][],
      DateMark[]?,
    ];
    store.queues.dates.marks = marks;
    store.level = this.format;
    store.access = this.#access;
    store.changeNumber = changeNumber;
    store.sequence = sequence;
    store.compactedNumber = this.#compactedNumber;
    store.clusterLimits = clusterLimits;
    for (const [member, bytes] of quotas) store.memberQuotas.set(member, bytes);
    for (const [member, url] of this.#clientUrls) store.clientUrls.set(member, url);
    Object.assign(store.sizes, this.#sizes);
    store.fingerprint = this.#fingerprint;
    return store;
  }

  #readChange(reader: BlockReader): void {
    const [key, version, number, form] = [readKey(reader), reader.number(), reader.number(), reader.number()];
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
    if (record.lease !== '') this.#leases.attach(record.lease, key);
    this.#sizes.replace(key, undefined, record);
    this.#fingerprint = (this.#fingerprint + record.checksum) | 0;
  }
}
