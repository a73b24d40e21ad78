import { readFile } from 'node:fs/promises';
import type { TlsCredentials } from '@raft/core';
import { certificateBlocks, certificatesIn, pemTextOf } from '../certificates/pem.js';
import { certificatesOfFile } from '../certificates/read-files.js';
import { Trust } from './trust.js';

/** Throws if the new content of `caFile` is cut off and lacks a trusted authority: a half-written file must not end connections. */
export function checkAuthoritiesAreWhole(current: TlsCredentials, bytes: Buffer, caFile: string): void {
  const text = pemTextOf(bytes);
  const whole = certificateBlocks(text);
  const begun = text.match(/-----BEGIN (X509 |TRUSTED )?CERTIFICATE-----/g) ?? [];
  if (begun.length === whole.length || certificateBlocks(current.ca ?? '').every((one) => whole.includes(one))) return;
  throw new Error(`a certificate in ${caFile} has no END line. Copy the file again`);
}

/**
 * Throws if `next` has only the first of the current authorities, and so lacks that of its own certificate. A file that is cut off
 * between two certificates looks like that, and would part a member from all its peers.
 */
export function checkOwnAuthorityIsReached(
  current: TlsCredentials,
  { ca, cert }: TlsCredentials,
  caFile: string,
): void {
  const isShortened = ca !== undefined && ca !== current.ca && current.ca?.startsWith(ca) === true;
  if (!isShortened || !trusts(current.ca, cert) || trusts(ca, cert)) return;
  const next = 'Copy the file again; to drop that authority, first replace the certificate';
  throw new Error(`${caFile} ends before the authority of this node's certificate. ${next}`);
}

/**
 * `current` with the authorities in `caFile`, for the time in which its certificate or key is rejected: an authority
 * that is withdrawn must not stay trusted until then. It is `current` itself if the file is unusable, or drops the
 * authority of the certificate in use, which would cut the node off from its peers.
 */
export async function withNewAuthorities(current: TlsCredentials, caFile: string | undefined): Promise<TlsCredentials> {
  if (caFile === undefined) return current;
  try {
    const bytes = await readFile(caFile);
    // This runs at every poll, and parsing a system's bundle would delay heartbeats.
    if (certificateBlocks(pemTextOf(bytes)).join('') === current.ca) return current;
    checkAuthoritiesAreWhole(current, bytes, caFile);
    const ca = certificatesOfFile(bytes, caFile).join('');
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
