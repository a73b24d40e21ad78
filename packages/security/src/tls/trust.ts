import { X509Certificate } from 'node:crypto';
import { certificateBlocks } from '../certificates/pem.js';
import type { RevocationList } from '../revocation/list.js';

/** OpenSSL's names, as in `authorizationError` of a socket. */
export type Fault = 'CERT_REVOKED' | 'CERT_UNTRUSTED' | 'CERT_HAS_EXPIRED' | 'UNABLE_TO_GET_ISSUER_CERT';

/** Why a certificate is invalid, or the wall-clock milliseconds until which it is valid. */
export type Verdict = { readonly fault: Fault } | { readonly fault?: undefined; readonly validUntil: number };

type Step = (issued: X509Certificate, issuer: X509Certificate) => boolean;

/** A certificate is valid throughout its last second (RFC 5280 §4.1.2.5). */
const endOf = ({ validTo }: X509Certificate): number => Date.parse(validTo) + 1_000;

/**
 * An authority can have the name of its issuer without being a root, after a change of key. Only `checkIssued` tells them apart, but it
 * is false for a certificate that may not sign others.
 */
const isSelfSigned = (one: X509Certificate): boolean => one.checkIssued(one) || (!one.ca && one.subject === one.issuer);

function hasSigned(issuer: X509Certificate, issued: X509Certificate): boolean {
  try {
    return issued.checkIssued(issuer) && issued.verify(issuer.publicKey);
  } catch {
    // The other end may send a certificate whose key cannot be decoded.
    return false;
  }
}

/**
 * Judges a certificate that OpenSSL has accepted, and whose chain is hidden.
 * @param now wall-clock milliseconds; undefined if expiry does not count
 */
export function judgeAlone(own: X509Certificate, lists: readonly RevocationList[], now: number | undefined): Verdict {
  // Any of the hidden intermediates could be revoked.
  if (lists.length > 0) return { fault: 'UNABLE_TO_GET_ISSUER_CERT' };
  if (now === undefined) return { validUntil: Infinity };
  return now < endOf(own) ? { validUntil: endOf(own) } : { fault: 'CERT_HAS_EXPIRED' };
}

/** The trusted authorities. It repeats those of OpenSSL's checks whose result can change after a handshake. */
export class Trust {
  readonly authorities: readonly X509Certificate[];
  /** The fingerprints of the certificates at which OpenSSL lets a chain end: roots, and those with trust settings. */
  readonly #anchors = new Set<string>();
  readonly #usesSystemRoots: boolean;

  constructor(ca: string | undefined) {
    this.#usesSystemRoots = ca === undefined;
    this.authorities = certificateBlocks(ca ?? '').map((block) => {
      const authority = new X509Certificate(block);
      if (block.startsWith('-----BEGIN TRUSTED') || isSelfSigned(authority)) {
        this.#anchors.add(authority.fingerprint256);
      }
      return authority;
    });
  }

  /**
   * Judges `own`, whose holder has also sent `sent`. One valid chain is enough: with cross-signing there are several.
   * @param now wall-clock milliseconds; undefined if expiry does not count
   */
  judge(
    own: X509Certificate,
    sent: readonly X509Certificate[],
    lists: readonly RevocationList[],
    now: number | undefined,
  ): Verdict {
    const isCurrent = (one: X509Certificate): boolean => now === undefined || now < endOf(one);
    const isKept: Step = (issued, issuer) => !lists.some((list) => list.revokes(issued, issuer));
    const chainWith = (allows: Step) => this.#chainOf(own, new Set([...this.authorities, ...sent]), allows);
    const chain = isCurrent(own) && chainWith((issued, issuer) => isCurrent(issuer) && isKept(issued, issuer));
    if (chain) return { validUntil: now === undefined ? Infinity : Math.min(...chain.map(endOf)) };
    if (chainWith(isKept)) return { fault: 'CERT_HAS_EXPIRED' };
    return { fault: chainWith(() => true) ? 'CERT_REVOKED' : 'CERT_UNTRUSTED' };
  }

  /** A chain from `issued` to an anchor. Each of `untried` is followed once, so that a cycle costs nothing. */
  #chainOf(issued: X509Certificate, untried: Set<X509Certificate>, allows: Step): X509Certificate[] | undefined {
    // The system's roots do not change while the process runs.
    if (this.#usesSystemRoots || this.#anchors.has(issued.fingerprint256)) return [issued];
    for (const issuer of untried) {
      const mayIssue = issuer.ca || this.#anchors.has(issuer.fingerprint256);
      if (!mayIssue || !hasSigned(issuer, issued) || !allows(issued, issuer)) continue;
      untried.delete(issuer);
      const rest = this.#chainOf(issuer, untried, allows);
      if (rest !== undefined) return [issued, ...rest];
    }
    return undefined;
  }
}
