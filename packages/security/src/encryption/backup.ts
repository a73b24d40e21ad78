import { createCipheriv, createDecipheriv, type KeyObject, randomBytes } from 'node:crypto';
import { RaftError } from '@raft/core';
import { type EncryptionKey, keyIdOf, MasterKey } from './key.js';

/*
 * The bytes of an encrypted backup:
 *    16 bytes  'RAFTBAK2ENCRYPT1'; a release without encryption reads the first half as a newer format
 *    16 bytes  the fingerprint of the master key
 *    32 bytes  a random salt, from which the key of this backup is derived
 *    segments  64 KiB of the plain backup each, encrypted with AES-256-GCM and followed by the tag
 *
 * The last segment is the only shorter one, and may be empty. A nonce is the segment's number and a flag for the last one,
 * so segments cannot be reordered, dropped or appended (the STREAM construction of Hoang, Reyhanitabar, Rogaway and Vizár).
 *
 * A history keeps growing, so it has no last segment, and may end anywhere. It starts with 'RAFTBAK2ENCRYPT2'. Each segment
 * has any size, and follows its length with the tag (u32, little-endian).
 */
const magic = Buffer.from('RAFTBAK2ENCRYPT1');
const historyMagic = Buffer.from('RAFTBAK2ENCRYPT2');
const largestSegment = 65 * 1024 * 1024;
const saltStart = magic.length + 16;
const headerBytes = saltStart + 32;
const segmentBytes = 64 * 1024;
const tagBytes = 16;
const algorithm = 'aes-256-gcm';

/** Cuts a stream into pieces of given sizes. */
class Pieces {
  readonly #chunks: AsyncIterator<Uint8Array>;
  #rest: Uint8Array = new Uint8Array(0);

  constructor(stream: AsyncIterable<Uint8Array>) {
    this.#chunks = stream[Symbol.asyncIterator]();
  }

  /** Returns fewer bytes only at the end of the stream. */
  async take(bytes: number): Promise<Buffer> {
    const piece = Buffer.alloc(bytes);
    let length = 0;
    for (;;) {
      const part = this.#rest.subarray(0, bytes - length);
      piece.set(part, length);
      length += part.length;
      this.#rest = this.#rest.subarray(part.length);
      if (length === bytes) return piece;
      const { done, value } = await this.#chunks.next();
      if (done === true) return piece.subarray(0, length);
      this.#rest = value;
    }
  }

  async close(): Promise<void> {
    await this.#chunks.return?.();
  }
}

function nonceOf(segment: number, isLast: boolean): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeUIntBE(segment, 5, 6);
  nonce[11] = Number(isLast);
  return nonce;
}

/**
 * Encrypts and authenticates the stream of `node.backup()`, in constant memory.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` for an invalid key.
 */
export async function* encryptBackup(
  backup: AsyncIterable<Uint8Array>,
  key: EncryptionKey,
): AsyncGenerator<Uint8Array> {
  const pieces = new Pieces(backup);
  try {
    const { header, seal } = sealerOf(magic, key);
    yield Buffer.from(header);
    for (let segment = 0, isLast = false; !isLast; segment++) {
      const plain = await pieces.take(segmentBytes);
      isLast = plain.length < segmentBytes;
      yield seal(plain, nonceOf(segment, isLast));
    }
  } finally {
    await pieces.close();
  }
}

/** Encrypts each chunk of a history as soon as it comes. An empty chunk stays empty. */
export async function* encryptHistory(
  history: AsyncIterable<Uint8Array>,
  key: EncryptionKey,
): AsyncGenerator<Uint8Array> {
  const { header, seal } = sealerOf(historyMagic, key);
  let segment = 0;
  for await (const plain of history) {
    if (segment === 0) yield Buffer.from(header);
    const length = Buffer.alloc(4);
    length.writeUInt32LE(plain.length + tagBytes);
    yield plain.length === 0 ? plain : Buffer.concat([length, seal(plain, nonceOf(segment++, false))]);
  }
}

function sealerOf(start: Buffer, key: EncryptionKey) {
  const master = new MasterKey(key);
  const salt = randomBytes(headerBytes - saltStart);
  const header = Buffer.concat([start, Buffer.from(master.fingerprint, 'hex'), salt]);
  const secret = master.backupKey(salt);
  const seal = (plain: Uint8Array, nonce: Buffer): Buffer => {
    const cipher = createCipheriv(algorithm, secret, nonce).setAAD(header);
    return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
  };
  return { header, seal };
}

/**
 * The plain stream of a backup, for `RaftNode.restore` and `RaftNode.verifyBackup`. It uses the one of `keys` that the backup
 * names. A backup that is not encrypted passes unchanged.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` if its key is not among `keys`, and `RAFT_STORAGE_CORRUPT` if it is incomplete
 * or was changed.
 */
export async function* decryptBackup(
  backup: AsyncIterable<Uint8Array>,
  keys: readonly EncryptionKey[],
): AsyncGenerator<Uint8Array> {
  const pieces = new Pieces(backup);
  try {
    const header = await pieces.take(headerBytes);
    const start = header.subarray(0, magic.length);
    if (start.equals(magic) || start.equals(historyMagic)) yield* decrypted(pieces, header, secretOf(header, keys));
    else for (let piece = header; piece.length > 0; piece = await pieces.take(segmentBytes)) yield piece;
  } finally {
    await pieces.close();
  }
}

function secretOf(header: Buffer, keys: readonly EncryptionKey[]): KeyObject {
  if (header.length < headerBytes) throw corrupt('it is truncated');
  const needed = header.toString('hex', magic.length, saltStart);
  const given = keys.map((key) => new MasterKey(key));
  const master = given.find(({ fingerprint }) => fingerprint === needed);
  if (master !== undefined) return master.backupKey(header.subarray(saltStart));
  const others = given.map(({ fingerprint }) => keyIdOf(fingerprint)).join(', ');
  const message = `the backup is encrypted with key ${keyIdOf(needed)}, but ${others ? `the given keys are ${others}` : 'no key was given'}`;
  throw new RaftError('RAFT_INVALID_CONFIG', message, { details: { keyId: keyIdOf(needed) } });
}

async function* decrypted(pieces: Pieces, header: Buffer, secret: KeyObject): AsyncGenerator<Uint8Array> {
  const isHistory = header.subarray(0, magic.length).equals(historyMagic);
  for (let segment = 0, isLast = false; !isLast; segment++) {
    const sealed = await (isHistory ? historySegment(pieces) : pieces.take(segmentBytes + tagBytes));
    if (sealed === undefined) return;
    if (sealed.length < tagBytes) throw corrupt('it is truncated');
    isLast = !isHistory && sealed.length < segmentBytes + tagBytes;
    const decipher = createDecipheriv(algorithm, secret, nonceOf(segment, isLast));
    const plain = decipher.setAAD(header).setAuthTag(sealed.subarray(-tagBytes)).update(sealed.subarray(0, -tagBytes));
    try {
      decipher.final();
    } catch {
      throw corrupt(`its segment ${segment} cannot be decrypted`);
    }
    yield plain;
  }
}

/** Undefined at a segment that is cut off, and at the zeros that a power cut can leave. */
async function historySegment(pieces: Pieces): Promise<Buffer | undefined> {
  const prefix = await pieces.take(4);
  const length = prefix.length < 4 ? 0 : prefix.readUInt32LE();
  if (length > largestSegment) throw corrupt(`a segment declares ${length} bytes`);
  const sealed = await pieces.take(length);
  return length > 0 && sealed.length === length ? sealed : undefined;
}

const corrupt = (what: string): RaftError =>
  new RaftError(
    'RAFT_STORAGE_CORRUPT',
    `the backup is incomplete or corrupt: ${what}. Nothing was restored; use another`,
  );
