import { isUint8Array } from 'node:util/types';
import { constants, crc32, zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { RaftError, type SnapshotMetadata } from '@raft/base';
import { newerFormat } from '@raft/base/internal';

/*
 * The bytes of a backup:
 *    8 bytes   'RAFTBAK1'
 *    frames    u32 length, u32 CRC-32 of the data, the data; little-endian
 *              the first holds the header as JSON, the others the snapshot's stream
 *    the last  length 0, and the CRC-32 of the whole snapshot: without it the backup is not complete
 * A backup from etcd's protocol goes on as etcd's clients require: zeros up to a multiple of 512 bytes, and a SHA-256.
 *
 * A history is a backup that keeps growing. It starts with 'RAFTBAK3', and the data of each frame are compressed with zstd,
 * before their length and checksum are taken. The frames of `history-format.ts` follow the snapshot's last frame.
 */
const magics = { backup: Buffer.from('RAFTBAK1'), history: Buffer.from('RAFTBAK3') };
/** Follows 'RAFTBAK2' in a backup that `@raft/security` has encrypted. */
const encrypted = /^ENCRYPT[12]$/;
const frameHeaderBytes = 8;
const largestFrame = 64 * 1024 * 1024;
/** Compressing this much blocks the event loop for a few milliseconds. */
const historyFrameBytes = 1024 * 1024;
const compression = { params: { [constants.ZSTD_c_compressionLevel]: 1 } };
const etcdTrailer = { sectorBytes: 512, hashBytes: 32 };

/** The metadata of a backup. */
export interface BackupHeader {
  readonly clusterId: string;
  /** The node that made the backup. */
  readonly nodeId: string;
  readonly snapshot: SnapshotMetadata;
}

export async function* encodeBackup(
  header: BackupHeader,
  snapshot: AsyncIterable<Uint8Array>,
  kind: keyof typeof magics = 'backup',
): AsyncGenerator<Uint8Array> {
  const frames = kind === 'history' ? historyFrames : frameOf;
  yield magics[kind];
  yield* frames(Buffer.from(JSON.stringify(header)));
  for await (const chunk of snapshot) if (chunk.length > 0) yield* frames(chunk);
  yield frameHeader(0, header.snapshot.checksum);
}

export function* historyFrames(data: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < data.length; at += historyFrameBytes) {
    yield Buffer.concat([...frameOf(zstdCompressSync(data.subarray(at, at + historyFrameBytes), compression))]);
  }
}

/** A backup whose header has been read. */
export interface OpenBackup {
  readonly header: BackupHeader;
  /** The snapshot's bytes, which are verified as they are read. */
  readonly snapshot: AsyncGenerator<Uint8Array>;
  /** Only in a history: the data of the frames after the snapshot, which must be read first. */
  readonly rest: Pick<Reader, 'takeUnlessCut'> | null;
}

/**
 * Reads a backup, and closes `stream` whatever happens. Throws `RAFT_STORAGE_CORRUPT` for a corrupt backup, and
 * `RAFT_UNSUPPORTED_VERSION` for one of a newer format.
 */
export async function withBackup<T>(
  stream: AsyncIterable<Uint8Array>,
  use: (backup: OpenBackup) => Promise<T>,
): Promise<T> {
  const reader = new Reader(stream);
  try {
    await checkMagic(reader);
    const { data } = await nextFrame(reader);
    if (data.length === 0) throw corrupt('it has no header');
    const header = headerOf(data);
    const rest = reader.isHistory ? new Reader(restOf(reader)) : null;
    return await use({ header, snapshot: snapshotOf(reader, header), rest });
  } finally {
    await reader.close();
  }
}

/** The UUID of the cluster that made a backup. It reads only the header. */
export function clusterUuidOfBackup(stream: AsyncIterable<Uint8Array>): Promise<string | undefined> {
  return withBackup(stream, async ({ header }) => header.snapshot.configuration.origin);
}

/** A header with the right checksum can still be wrong, if another program has written it. */
function headerOf(data: Buffer): BackupHeader {
  try {
    const header = JSON.parse(data.toString('utf8')) as BackupHeader;
    const { index, term, size, clusterTime, configuration } = header.snapshot;
    const { members, origin = '' } = configuration;
    const names = [header.clusterId, header.nodeId, origin, ...members.flatMap(({ id, address }) => [id, address])];
    const counts = [index, term, size, ...members.map(({ port }) => port)];
    const areCounts = counts.every((count) => Number.isSafeInteger(count) && count >= 0);
    if (areCounts && Number.isFinite(clusterTime) && names.every((name) => typeof name === 'string')) return header;
  } catch {
    // It is not JSON, or lacks a part.
  }
  throw corrupt('its header is malformed');
}

async function checkMagic(reader: Reader): Promise<void> {
  const found = await reader.take(magics.backup.length);
  reader.isHistory = found.equals(magics.history);
  if (reader.isHistory || found.equals(magics.backup)) return;
  const version = /^RAFTBAK([2-9])$/.exec(found.toString('latin1'))?.[1];
  if (version === '2' && encrypted.test(String(await reader.take(8).catch(() => '')))) {
    const message = 'the backup is encrypted: decrypt it first, with its key and @raft/security';
    throw new RaftError('RAFT_INVALID_CONFIG', message);
  }
  throw version === undefined
    ? corrupt('it does not start with a backup header')
    : newerFormat(`the backup has version ${version}`);
}

async function* snapshotOf(reader: Reader, { snapshot }: BackupHeader): AsyncGenerator<Uint8Array> {
  let size = 0;
  let total = 0;
  for (;;) {
    const { data, checksum } = await nextFrame(reader);
    if (data.length > 0) {
      size += data.length;
      total = crc32(data, total);
      yield data;
    } else if (size === snapshot.size && total === snapshot.checksum && total === checksum) break;
    else throw corrupt('its snapshot does not match its header');
  }
  if (reader.isHistory || (await isProperEnd(reader))) return;
  throw corrupt('more bytes follow its end, as when two are appended to one file');
}

/** Ends at a frame that is cut off, and at the zeros that a power cut can leave. */
async function* restOf(reader: Reader): AsyncGenerator<Buffer> {
  try {
    for (let { data } = await nextFrame(reader); data.length > 0; { data } = await nextFrame(reader)) yield data;
  } catch (error) {
    if (!reader.isCut) throw error;
  }
}

/**
 * Whether the backup ends after its last frame, or has only the padding and hash that etcd clients expect. That hash is
 * not verified, because each frame has its own checksum.
 */
async function isProperEnd(reader: Reader): Promise<boolean> {
  if (await reader.isAtEnd()) return true;
  const { sectorBytes, hashBytes } = etcdTrailer;
  const padding = (sectorBytes - (reader.position % sectorBytes)) % sectorBytes;
  const trailer = await reader.take(padding + hashBytes).catch(() => undefined);
  return trailer?.subarray(0, padding).every((byte) => byte === 0) === true && (await reader.isAtEnd());
}

/** An empty frame is the last one, and carries the checksum of all data. */
async function nextFrame(reader: Reader): Promise<{ readonly data: Buffer; readonly checksum: number }> {
  const header = await reader.take(frameHeaderBytes);
  const length = header.readUInt32LE(0);
  const checksum = header.readUInt32LE(4);
  if (length > largestFrame) throw corrupt(`a frame declares ${length} bytes`);
  const data = await reader.take(length);
  if (length > 0 && crc32(data) !== checksum) throw corrupt('a checksum does not match');
  if (!reader.isHistory || length === 0) return { data, checksum };
  return { data: zstdDecompressSync(data, { maxOutputLength: largestFrame }), checksum };
}

function frameHeader(length: number, checksum: number): Buffer {
  const header = Buffer.allocUnsafe(frameHeaderBytes);
  header.writeUInt32LE(length, 0);
  header.writeUInt32LE(checksum, 4);
  return header;
}

function* frameOf(data: Uint8Array): Generator<Uint8Array> {
  yield frameHeader(data.length, crc32(data));
  yield data;
}

export function corrupt(what: string): RaftError {
  return new RaftError(
    'RAFT_STORAGE_CORRUPT',
    `the backup is incomplete or corrupt: ${what}. Nothing was restored; use another`,
  );
}

/** Reads exact numbers of bytes from a stream. */
class Reader {
  /** The number of bytes taken. */
  position = 0;
  isHistory = false;
  /** Whether the stream has ended before the bytes that were asked for. */
  isCut = false;
  private readonly chunks: AsyncIterator<Uint8Array>;
  private buffered: Buffer = Buffer.alloc(0);

  constructor(stream: AsyncIterable<Uint8Array>) {
    this.chunks = stream[Symbol.asyncIterator]();
  }

  async take(bytes: number): Promise<Buffer> {
    const taken = await this.takeUnlessCut(bytes);
    if (taken === undefined) throw corrupt('it is truncated');
    return taken;
  }

  async takeUnlessCut(bytes: number): Promise<Buffer | undefined> {
    const parts = [this.buffered];
    let length = this.buffered.length;
    while (length < bytes) {
      const { done, value } = await this.chunks.next();
      this.isCut = done === true;
      if (this.isCut) return undefined;
      if (!isUint8Array(value)) throw corrupt('it was read as text, not as bytes');
      // A copy: the source may reuse its buffer.
      parts.push(Buffer.from(value));
      length += value.length;
    }
    const joined = parts.length === 1 ? parts[0]! : Buffer.concat(parts);
    this.position += bytes;
    this.buffered = joined.subarray(bytes);
    return joined.subarray(0, bytes);
  }

  async isAtEnd(): Promise<boolean> {
    if (this.buffered.length > 0) return false;
    for (;;) {
      const { done, value } = await this.chunks.next();
      if (done === true) return true;
      this.buffered = Buffer.from(value);
      if (value.length > 0) return false;
    }
  }

  /** Ignores an error from closing the source, so that it does not hide the outcome of the read. */
  async close(): Promise<void> {
    await Promise.resolve(this.chunks.return?.()).catch(() => {});
  }
}
