import { readFile } from 'node:fs/promises';
import type { TlsCredentials } from '@raft/core';
import { certificatesIn } from '../certificates/pem.js';
import { certificatesOfFile } from '../certificates/read-files.js';
import { Trust } from './trust.js';

/**
 * `current` with the authorities in `caFile`, for the time in which its certificate or key is rejected: an authority
 * that is withdrawn must not stay trusted until then. It is `current` itself if the file is unusable, or drops the
 * authority of the certificate in use, which would cut the node off from its peers.
 */
export async function withNewAuthorities(current: TlsCredentials, caFile: string | undefined): Promise<TlsCredentials> {
  if (caFile === undefined) return current;
  try {
    const ca = certificatesOfFile(await readFile(caFile), caFile).join('');
    if (ca === current.ca) return current;
    return trusts(current.ca, current.cert) && !trusts(ca, current.cert) ? current : { ...current, ca };
  } catch {
    // The reload has already been rejected, and is repeated until all files are usable.
    return current;
  }
}

function trusts(ca: string | undefined, chain: string): boolean {
  const [own, ...intermediates] = certificatesIn(chain);
  return own !== undefined && new Trust(ca).judge(own, intermediates, [], undefined).fault === undefined;
}
