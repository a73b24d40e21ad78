import { createSecretKey, hkdfSync, type KeyObject } from 'node:crypto';
import { isUint8Array } from 'node:util/types';
import { configError } from '../errors.js';

/** 32 random bytes, or their text as base64 or hex. */
export type EncryptionKey = string | Uint8Array;

/** The pseudo-key of unencrypted records. */
export const noKey = 'none';

const keyBytes = 32;

const hint = 'Make one with: openssl rand -base64 32';

/**
 * Parses a key written as base64 (44 characters) or hex (64 characters). Surrounding white space is ignored.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG`, which never reveals the text.
 */
export function parseEncryptionKey(text: string): Uint8Array {
  const content = text.trim();
  if (/^[0-9a-f]{64}$/i.test(content)) return Buffer.from(content, 'hex');
  if (content === '') throw configError('encryption key', [`it is empty. ${hint}`]);
  if (!/^[A-Za-z0-9+/_-]+={0,2}$/.test(content)) {
    throw configError('encryption key', [`it is neither base64 nor hex. ${hint}`]);
  }
  const bytes = Buffer.from(content, 'base64');
  if (bytes.length === keyBytes) return bytes;
  throw configError('encryption key', [`it has ${bytes.length} bytes as base64, and must have ${keyBytes}. ${hint}`]);
}

function bytesOf(key: EncryptionKey): Uint8Array {
  if (typeof key === 'string') return parseEncryptionKey(key);
  if (isUint8Array(key) && key.length === keyBytes) return key;
  throw configError('encryption key', [`it must be ${keyBytes} bytes, or their text as base64 or hex. ${hint}`]);
}

/** A key supplied by the operator. It encrypts nothing itself: a subkey is derived each time a store is opened. */
export class MasterKey {
  /** Identifies the key without revealing it: 16 bytes as hex. */
  readonly fingerprint: string;
  readonly #secret: KeyObject;

  constructor(key: EncryptionKey) {
    this.#secret = createSecretKey(bytesOf(key));
    this.fingerprint = this.#derive(new Uint8Array(0), 'raft key fingerprint', 16).toString('hex');
  }

  /** Derives the subkey for a salt. */
  subkey(salt: Uint8Array): KeyObject {
    return createSecretKey(this.#derive(salt, 'raft record encryption', keyBytes));
  }

  /** Derives the key of one backup. It differs from every subkey of a store. */
  backupKey(salt: Uint8Array): KeyObject {
    return createSecretKey(this.#derive(salt, 'raft backup encryption', keyBytes));
  }

  #derive(salt: Uint8Array, purpose: string, length: number): Buffer {
    return Buffer.from(hkdfSync('sha256', this.#secret, salt, purpose, length));
  }
}

/** The prefix of a fingerprint, which identifies the key in messages and in each record. */
export const keyIdOf = (fingerprint: string): string => fingerprint.slice(0, 8);

/**
 * The id of a key in messages: 8 hexadecimal digits that do not reveal it.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` for an invalid key.
 */
export const encryptionKeyId = (key: EncryptionKey): string => keyIdOf(new MasterKey(key).fingerprint);
