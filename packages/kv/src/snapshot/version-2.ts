/**
 * Format 2 has these records, in this order, each after its kind. Fields are `SnapshotWriter`'s numbers and texts.
 *
 *     0 header   change number, sequence; the history's start (read, watch, number) and limits (changes, bytes)
 *     1 lease    id, TTL, deadline, 1 if implicit                          ascending by id
 *     2 key      key, value                                                ascending by key
 *     3 change   key, version, change number, 0 or 1 and previous value    oldest first
 *     4 etcd     compacted change number, count, and that many member ids with their client URLs; only if there are any
 *
 * A key is 0 and UTF-8, or 1 and UTF-16 if it is not well-formed. A value is text, version, lease, modified, created, writes. A
 * change's new value is not written: it is the previous value of the key's next change, or its current one.
 */
import { type Change, History } from '../store/history.js';
import { type Lease, Leases } from '../store/leases.js';
import { type KvRecord, recordOf } from '../store/record.js';
import { Store } from '../store/store.js';
import { TreeBuilder } from '../tree/builder.js';
import type { BlockReader, RecordDecoder } from './block-reader.js';
import { corrupt } from './format.js';
import { SnapshotWriter, section } from './writer.js';

const Kind = { header: 0, lease: 1, key: 2, change: 3, etcd: 4 } as const;

/** Captures the state at the call, and encodes it lazily. */
export function encodeVersion2(store: Store): Generator<Uint8Array> {
  const { tree, leases, history, changeNumber, sequence, compactedNumber } = store;
  const urls = [...store.clientUrls];
  const { start, limits } = history;
  const header = [changeNumber, sequence, start.read, start.watch, start.number, limits.maxChanges, limits.maxBytes];
  const [keyView, leaseView, changes] = [tree.view(), leases.view(), history.all()];
  const writer = new SnapshotWriter();

  function* blocks(): Generator<Uint8Array> {
    yield writer.start(2);
    for (const number of [Kind.header, ...header]) writer.number(number);
    writer.endRecord();
    yield* section(writer, leaseView, writeLease);
    yield* section(writer, keyView, writePair);
    for (const change of changes) {
      writeChange(writer, change);
      if (writer.endRecord()) yield writer.take();
    }
    if (compactedNumber > 0 || urls.length > 0) {
      for (const number of [Kind.etcd, compactedNumber, urls.length]) writer.number(number);
      for (const text of urls.flat()) writeKey(writer, text);
      writer.endRecord();
    }
    yield* writer.finish();
  }
  return blocks();
}

function writeLease(writer: SnapshotWriter, id: string, { ttlMs, deadline, isImplicit }: Lease): void {
  writer.number(Kind.lease);
  writer.text(id);
  writer.number(ttlMs);
  writer.number(deadline);
  writer.number(Number(isImplicit));
}

function writePair(writer: SnapshotWriter, key: string, record: KvRecord): void {
  writer.number(Kind.key);
  writeKey(writer, key);
  writeRecord(writer, record);
}

function writeChange(writer: SnapshotWriter, { key, version, number, previous }: Change): void {
  writer.number(Kind.change);
  writeKey(writer, key);
  writer.number(version);
  writer.number(number);
  writer.number(Number(previous !== undefined));
  if (previous !== undefined) writeRecord(writer, previous);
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

function writeRecord(writer: SnapshotWriter, record: KvRecord): void {
  writer.text(record.text);
  writer.number(record.version);
  writer.text(record.lease);
  writer.number(record.modified);
  writer.number(record.created);
  writer.number(record.writes);
}

function readRecord(reader: BlockReader, key: string): KvRecord {
  return recordOf(
    key,
    reader.text(),
    reader.number(),
    reader.text(),
    reader.number(),
    reader.number(),
    reader.number(),
  );
}

export class Version2Decoder implements RecordDecoder {
  readonly #builder = new TreeBuilder<KvRecord>();
  readonly #leases = new Leases();
  readonly #changes: Omit<Change, 'record'>[] = [];
  #header: (Pick<History, 'start' | 'limits'> & Pick<Store, 'changeNumber' | 'sequence'>) | undefined;
  #fingerprint = 0;
  #compactedNumber = 0;
  readonly #clientUrls = new Map<string, string>();

  read(reader: BlockReader): void {
    const kind = reader.number();
    if (kind === Kind.key) this.#readPair(reader);
    else if (kind === Kind.change) {
      const [key, version, number] = [readKey(reader), reader.number(), reader.number()];
      this.#changes.push({
        key,
        version,
        number,
        previous: reader.number() === 1 ? readRecord(reader, key) : undefined,
      });
    } else if (kind === Kind.lease) {
      const [id, ttlMs, deadline] = [reader.text(), reader.number(), reader.number()];
      this.#leases.set({ id, ttlMs, deadline, isImplicit: reader.number() === 1 });
    } else if (kind === Kind.etcd) {
      this.#compactedNumber = reader.number();
      for (let left = reader.number(); left > 0; left--) this.#clientUrls.set(readKey(reader), readKey(reader));
    } else if (kind === Kind.header) {
      this.#header = {
        changeNumber: reader.number(),
        sequence: reader.number(),
        start: { read: reader.number(), watch: reader.number(), number: reader.number() },
        limits: { maxChanges: reader.number(), maxBytes: reader.number() },
      };
    } else throw corrupt(`it has a record of the unknown kind ${kind}`);
  }

  finish(): Store {
    if (this.#header === undefined) throw corrupt('it has no header');
    const { changeNumber, sequence, start, limits } = this.#header;
    const tree = this.#builder.build();
    const later = new Map<string, KvRecord | undefined>();
    const changes = this.#changes.reverse().map(({ key, version, number, previous }): Change => {
      const record = later.has(key) ? later.get(key) : tree.get(key);
      later.set(key, previous);
      return { key, version, number, record, previous };
    });
    const store = new Store(tree, this.#leases, new History(changes.reverse(), start, limits));
    store.changeNumber = changeNumber;
    store.sequence = sequence;
    store.compactedNumber = this.#compactedNumber;
    for (const [member, url] of this.#clientUrls) store.clientUrls.set(member, url);
    store.fingerprint = this.#fingerprint;
    return store;
  }

  #readPair(reader: BlockReader): void {
    const key = readKey(reader);
    const record = readRecord(reader, key);
    if (!this.#builder.add(key, record)) throw corrupt('its keys are not in order');
    if (record.lease !== '') this.#leases.attach(record.lease, key);
    this.#fingerprint = (this.#fingerprint + record.checksum) | 0;
  }
}
