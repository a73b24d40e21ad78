import { setImmediate as nextTurn } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import { RaftError } from '@raft/base';
import type { MapState } from '../map-state.js';
import { latestVersion, since } from '../versions.js';
import { BlockReader, type RecordDecoder } from './block-reader.js';
import { ByteQueue } from './byte-queue.js';
import {
  blockHeaderBytes,
  checksumOf,
  corrupt,
  readU64,
  signature,
  trailerBytes,
  withMachinesMagic,
} from './format.js';
import { RecordsDecoder } from './records.js';
import { Version1Decoder } from './version-1.js';

/** Decodes a snapshot from chunks of any size. Rejects unless the bytes are exactly one complete snapshot. */
export async function decodeSnapshot(chunks: AsyncIterable<Uint8Array>): Promise<MapState> {
  const decoder = new SnapshotDecoder();
  let yieldsAt = recordsPerTurn;
  for await (const chunk of chunks) {
    decoder.input.push(chunk);
    while (decoder.takeOne()) {
      if (decoder.records < yieldsAt) continue;
      yieldsAt += recordsPerTurn;
      await nextTurn();
    }
  }
  const map = decoder.finish();
  map.queues.flush();
  return map;
}

/** Number of records to load before yielding to the event loop: some tens of milliseconds. */
const recordsPerTurn = 30_000;

class SnapshotDecoder {
  readonly input = new ByteQueue();
  #decoder: RecordDecoder = new Version1Decoder();
  #checksum: number | undefined;
  records = 0;
  #isComplete = false;

  finish(): MapState {
    if (!this.#isComplete) throw corrupt('it is truncated');
    if (this.input.length > 0) throw corrupt('there are bytes after its end');
    return this.#decoder.finish();
  }

  /** Consumes the magic, a block or the trailer. Returns `false` if more bytes are needed. */
  takeOne(): boolean {
    if (this.#isComplete) return false;
    if (this.#checksum === undefined) return this.#takeMagic();
    if (this.input.length < blockHeaderBytes) return false;
    const length = this.input.peekU32();
    const block = this.input.take(blockHeaderBytes + (length === 0 ? trailerBytes : length));
    if (block === undefined) return false;
    const checksum = checksumOf(block, this.#checksum);
    if (checksum !== block.readUInt32LE(4)) throw corrupt('a checksum does not match');
    this.#checksum = checksum;
    if (length === 0) this.#takeEnd(block);
    else this.#takeRecords(block);
    return true;
  }

  #takeMagic(): boolean {
    const magic = this.input.take(signature.length + 1);
    if (magic === undefined) return false;
    if (magic.equals(withMachinesMagic)) throw needsMachines();
    if (!signature.equals(magic.subarray(0, -1))) throw corrupt('it is not a snapshot of @raft/kv');
    const format = magic.at(-1)!;
    if (format >= since.transactions && format <= latestVersion) this.#decoder = new RecordsDecoder(format);
    else if (format !== 1) throw newerFormat(format);
    this.#checksum = crc32(magic);
    return true;
  }

  #takeRecords(block: Buffer): void {
    try {
      for (const reader = new BlockReader(block); reader.hasMore; this.records++) this.#decoder.read(reader);
    } catch (error) {
      // Some records are JSON.
      throw error instanceof RaftError ? error : corrupt(`a record is malformed (${RaftError.from(error).message})`);
    }
  }

  #takeEnd(block: Buffer): void {
    const count = readU64(block, blockHeaderBytes);
    if (count !== this.records) throw corrupt(`it has ${this.records} records instead of ${count}`);
    this.#isComplete = true;
  }
}

function needsMachines(): RaftError {
  const message =
    'the cluster has state machines beside the map, and this member has none. Its data are intact; start it with joinCluster, and give the same option machines as on the other members';
  return new RaftError('RAFT_UNSUPPORTED_VERSION', message);
}

function newerFormat(version: number | undefined): RaftError {
  const message = `the snapshot of the key-value map cannot be read: its format version ${version} is not supported. Nothing was changed. Upgrade @raft/kv; if no newer version has written it, that byte is corrupt`;
  return new RaftError('RAFT_SNAPSHOT_FAILED', message, { retryable: false });
}
