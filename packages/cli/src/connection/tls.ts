import { RaftError } from '@raft/core';
import { invalidArgument } from '@raft/core/internal';
import { type TlsFilesOptions, tlsFiles } from '@raft/security';
import { readCertificateFile } from '@raft/security/internal';
import type { Io } from '../io.js';

/** The paths of the files for TLS to the admin API. */
export interface TlsPaths {
  readonly cacert?: string | undefined;
  readonly cert?: string | undefined;
  /** Default: in the file of `cert`. */
  readonly key?: string | undefined;
}

export const usesTls = ({ cacert, cert, key }: TlsPaths): boolean => (cacert ?? cert ?? key) !== undefined;

/** Reads a certificate and its key, which RAFT_PASSPHRASE decrypts. */
export function readKeyPair(files: TlsFilesOptions, { RAFT_PASSPHRASE }: Io['env']): { cert: string; key: string } {
  try {
    return tlsFiles({ ...files, keyPassphrase: RAFT_PASSPHRASE || undefined, checkIntervalMs: 0 }).current;
  } catch (cause) {
    const message = RaftError.from(cause).message.replace('keyPassphrase', 'RAFT_PASSPHRASE');
    throw new RaftError('RAFT_INVALID_CONFIG', message, { cause });
  }
}

/** Reads the files, as options of a TLS connection. Rejects if they are unusable. */
export async function readTlsFiles(
  { cacert, cert, key }: TlsPaths,
  env: Io['env'],
): Promise<{ ca?: string; cert?: string; key?: string }> {
  if (cert === undefined && key !== undefined) throw invalidArgument('a key needs its certificate: pass --cert');
  return {
    ...(cacert !== undefined && { ca: await readCertificateFile(cacert) }),
    ...(cert !== undefined && readKeyPair({ certFile: cert, keyFile: key ?? cert }, env)),
  };
}
