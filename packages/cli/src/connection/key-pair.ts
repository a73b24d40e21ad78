import { RaftError } from '@raft/core';
import { type TlsFilesOptions, tlsFiles } from '@raft/security';
import type { Io } from '../io.js';

/** Reads a certificate and its key, which RAFT_PASSPHRASE decrypts. */
export function readKeyPair(files: TlsFilesOptions, { RAFT_PASSPHRASE }: Io['env']): { cert: string; key: string } {
  try {
    return tlsFiles({ ...files, keyPassphrase: RAFT_PASSPHRASE || undefined, checkIntervalMs: 0 }).current;
  } catch (cause) {
    const message = RaftError.from(cause).message.replace('keyPassphrase', 'RAFT_PASSPHRASE');
    throw new RaftError('RAFT_INVALID_CONFIG', message, { cause });
  }
}
