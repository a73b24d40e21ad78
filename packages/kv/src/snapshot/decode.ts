import { crc32 } from 'node:zlib';
import { RaftError } from '@raft/core';
import { Fingerprint } from '../fingerprint.js';
import { TreeBuilder } from '../tree/builder.js';
import type { Tree } from '../tree/tree.js';
import { ByteQueue } from './byte-queue.js';
import { checksumOf } from './encode.js';
import { blockHeaderBytes, type KvRecord, magic, readU64, recordHeaderBytes, trailerBytes } from './format.js';

export interface KvContent {
  readonly tree: Tree<KvRecord>;
  readonly fingerprint: Fingerprint;
}

/** Decodes a snapshot from chunks of any size. Rejects unless the bytes are exactly one complete snapshot. */
export async function decodeSnapshot(chunks: AsyncIterable<Uint8Array>): Promise<KvContent> {
  const decoder = new SnapshotDecoder();
  for await (const chunk of chunks) decoder.push(chunk);
  return decoder.finish();
}

class SnapshotDecoder {
  readonly #input = new ByteQueue();
  readonly #builder = new TreeBuilder<KvRecord>();
  readonly #fingerprint = new Fingerprint();
  #checksum: number | undefined;
  #records = 0;
  #isComplete = false;

  push(chunk: Uint8Array): void {
    this.#input.push(chunk);
    while (this.#takeOne()) {
      // Consumes every complete block before reading more input.
    }
  }

  finish(): KvContent {
    if (!this.#isComplete) throw corrupt('it is truncated');
    if (this.#input.length > 0) throw corrupt('there are bytes after its end');
    return { tree: this.#builder.build(), fingerprint: this.#fingerprint };
  }

  /** Consumes the magic, a block or the trailer. Returns `false` if more bytes are needed. */
  #takeOne(): boolean {
    if (this.#isComplete) return false;
    if (this.#checksum === undefined) return this.#takeMagic();
    if (this.#input.length < blockHeaderBytes) return false;
    const length = this.#input.peekU32();
    const block = this.#input.take(blockHeaderBytes + (length === 0 ? trailerBytes : length));
    if (block === undefined) return false;
    const checksum = checksumOf(block, this.#checksum);
    if (checksum !== block.readUInt32LE(4)) throw corrupt('a checksum does not match');
    this.#checksum = checksum;
    if (length === 0) this.#takeEnd(block);
    else this.#takeRecords(block);
    return true;
  }

  #takeMagic(): boolean {
    const start = this.#input.take(magic.length);
    if (start === undefined) return false;
    const version = magic.length - 1;
    if (magic.compare(start, 0, version, 0, version) !== 0) throw corrupt('it is not a snapshot of @raft/kv');
    if (start[version] !== magic[version]) throw newerFormat(start[version]);
    this.#checksum = crc32(magic);
    return true;
  }

  #takeRecords(block: Buffer): void {
    let at = blockHeaderBytes;
    while (at < block.length) {
      const start = at + recordHeaderBytes;
      if (start > block.length) throw corrupt('a record is truncated');
      const keyEnd = start + block.readUInt32LE(at);
      const end = keyEnd + block.readUInt32LE(at + 4);
      if (end > block.length) throw corrupt('a record is truncated');
      const record = { json: block.toString('utf8', keyEnd, end), version: readU64(block, at + 8) };
      const key = block.toString('utf8', start, keyEnd);
      if (!this.#builder.add(key, record)) throw corrupt('its keys are not in order');
      this.#fingerprint.add(key, record);
      this.#records += 1;
      at = end;
    }
  }

  #takeEnd(block: Buffer): void {
    const count = readU64(block, blockHeaderBytes);
    if (count !== this.#records) throw corrupt(`it has ${this.#records} records instead of ${count}`);
    this.#isComplete = true;
  }
}

function newerFormat(version: number | undefined): RaftError {
  const message = `the snapshot of the key-value map cannot be read: its format version ${version} is not supported. Nothing was changed. Upgrade @raft/kv; if no newer version has written it, that byte is corrupt`;
  return new RaftError('RAFT_SNAPSHOT_FAILED', message, { retryable: false });
}

function corrupt(how: string): RaftError {
  const message = `the snapshot of the key-value map is corrupt: ${how}. Nothing was changed; restore another snapshot`;
  return new RaftError('RAFT_SNAPSHOT_FAILED', message, { retryable: false });
}
