import { existsSync } from 'node:fs';
import type { TlsCredentials } from '@raft/core';
import { configError } from '../errors.js';
import { replaceFiles } from './replace-files.js';

/** The paths of a certificate, its key and the trusted authorities. */
export interface CertificateFiles {
  /** The certificate and any intermediates. */
  readonly certFile: string;
  /** The private key. For `tlsFiles`, it may be the same file as `certFile`. */
  readonly keyFile: string;
  /** The trusted authorities. */
  readonly caFile?: string;
}

export interface WriteFilesOptions {
  /** Overwrites existing files. Default `false`, because a lost key cannot be recovered. */
  readonly replace?: boolean;
}

/**
 * Writes credentials to files, each atomically and durably, with the key readable by its owner only.
 * Creates missing directories.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` when a file exists and `replace` is not set. File system errors are passed
 * on.
 */
export async function writeCertificateFiles(
  { certFile, keyFile, caFile }: CertificateFiles,
  { cert, key, ca }: TlsCredentials,
  { replace = false }: WriteFilesOptions = {},
): Promise<void> {
  const files = [
    { path: keyFile, text: key, mode: 0o600 },
    ...(caFile === undefined || ca === undefined ? [] : [{ path: caFile, text: ca, mode: 0o644 }]),
    { path: certFile, text: cert, mode: 0o644 },
  ];
  const present = replace ? [] : files.filter(({ path }) => existsSync(path));
  if (present.length > 0) {
    const problems = present.map(({ path }) => `${path} already exists`);
    throw configError('nothing was written', [...problems, 'choose another path, or set replace']);
  }
  await replaceFiles(files);
}
