import { invalidArgument } from '@raft/base/helpers';
import type { Io } from '../io.js';

/** The paths of the files for TLS to the admin API. */
export interface TlsPaths {
  readonly cacert?: string | undefined;
  readonly cert?: string | undefined;
  /** Default: in the file of `cert`. */
  readonly key?: string | undefined;
}

export const usesTls = ({ cacert, cert, key }: TlsPaths): boolean => (cacert ?? cert ?? key) !== undefined;

/** Reads the files, as options of a TLS connection. Rejects if they are unusable. */
export async function readTlsFiles(
  { cacert, cert, key }: TlsPaths,
  env: Io['env'],
): Promise<{ ca?: string; cert?: string; key?: string }> {
  if (cert === undefined && key !== undefined) throw invalidArgument('a key needs its certificate: pass --cert');
  // Loaded on demand, so that a command without these files starts sooner.
  return {
    ...(cacert !== undefined && { ca: await (await import('@raft/security/internal')).readCertificateFile(cacert) }),
    ...(cert !== undefined &&
      (await import('./key-pair.js')).readKeyPair({ certFile: cert, keyFile: key ?? cert }, env)),
  };
}
