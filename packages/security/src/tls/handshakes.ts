import type { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import { certificateBlocks } from '../certificates/pem.js';

const maxRemembered = 10_000;

type ServerAuthorities = string | Uint8Array | (string | Uint8Array)[];

/** Node has no public way to ask for the context of a handshake. If these fields go, `usesAuthorities` is false. */
interface AcceptedSocket {
  readonly _tlsOptions?: { readonly secureContext?: object };
  readonly server?: { readonly _sharedCreds?: object; readonly ca?: ServerAuthorities };
}

/** The certificates in a server's option `ca`: a text, bytes, or an array of those. */
function authoritiesIn(ca: ServerAuthorities = []): string[] {
  return [ca].flat().flatMap((pem) => certificateBlocks(typeof pem === 'string' ? pem : new TextDecoder().decode(pem)));
}

/** A socket keeps the context that its server had when it connected, however late its handshake ends. */
function usesAuthorities(socket: object, ca: string | undefined): boolean {
  const { _tlsOptions, server }: AcceptedSocket = socket;
  const context = server?._sharedCreds;
  if (context === undefined || context !== _tlsOptions?.secureContext) return false;
  if (String(server?.ca) === ca) return true;
  const trusted = new Set(authoritiesIn(ca));
  const used = authoritiesIn(server?.ca);
  // Without any, the server trusts Node's own authorities.
  return used.length > 0 && used.every((block) => trusted.has(block));
}

/** Says whether OpenSSL's acceptance of a certificate still counts. It does until an authority is removed. */
export class Handshakes {
  #ca: string | undefined;
  #removals = 0;
  /** The certificates that were verified since the last removal, by fingerprint: when their chains expire. */
  readonly #accepted = new Map<string, number>();

  constructor(ca: string | undefined) {
    this.#ca = ca;
  }

  /** The number of changes that have removed an authority. */
  get removals(): number {
    return this.#removals;
  }

  adopt(ca: string | undefined): void {
    const kept = new Set(certificateBlocks(ca ?? ''));
    if (certificateBlocks(this.#ca ?? '').some((block) => !kept.has(block))) {
      this.#removals++;
      this.#accepted.clear();
    }
    this.#ca = ca;
  }

  /** @param validUntil wall-clock milliseconds */
  remember(socket: TLSSocket, { fingerprint256 }: X509Certificate, validUntil: number): void {
    if (socket.isSessionReused()) return;
    if (this.#accepted.size >= maxRemembered) this.#accepted.clear();
    this.#accepted.set(fingerprint256, validUntil);
  }

  /** Whether `own`, the certificate of the authorized `socket`, was verified against authorities that are all still trusted. */
  isCurrent(socket: TLSSocket, own: X509Certificate): boolean {
    if (Date.now() < (this.#accepted.get(own.fingerprint256) ?? 0)) return true;
    // A resumed session verifies nothing, and may be older than this process.
    if (socket.isSessionReused()) return false;
    return this.#removals === 0 || usesAuthorities(socket, this.#ca);
  }
}
