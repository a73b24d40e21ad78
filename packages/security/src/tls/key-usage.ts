import { once } from 'node:events';
import { duplexPair } from 'node:stream';
import { connect, createSecureContext, createServer, type TLSSocket } from 'node:tls';
import type { TlsCredentials } from '@raft/core';

/** An end of a connection, by the name of its extended key usage (RFC 5280). */
export type Usage = 'serverAuth' | 'clientAuth';

/** Only so that a handshake that hangs cannot block all later reloads. */
const handshakeTimeoutMs = 30_000;

/** Keeps a certificate in use if its replacement could not do the same work. */
export class RequiredUsages {
  readonly #required = new Set<Usage>();
  /** Rejected files are read again at every poll, and a handshake is slow. */
  #last: { readonly pair: string; readonly lost: readonly Usage[] } | undefined;

  add(usage: Usage): void {
    this.#required.add(usage);
  }

  has(usage: Usage): boolean {
    return this.#required.has(usage);
  }

  /** Rejects if `next` lacks a required usage that `current` has. */
  async check(current: TlsCredentials, next: TlsCredentials, certFile: string): Promise<void> {
    if (this.#required.size === 0 || next.cert === current.cert) return;
    const pair = [current.cert, next.cert, next.ca].join();
    if (this.#last?.pair !== pair) this.#last = { pair, lost: await lostUsages(current, next) };
    const lost = this.#last.lost.filter((usage) => this.#required.has(usage));
    if (lost.length === 0) return;
    throw new Error(
      `peers would reject the certificate in ${certFile}: its key usage, or its issuer's, does not allow '${lost.join("' and '")}'. Issue one that does`,
    );
  }
}

async function lostUsages(current: TlsCredentials, next: TlsCredentials): Promise<Usage[]> {
  const refused = await refusedUsages(next);
  const refusedBefore = refused.length === 0 ? [] : await refusedUsages(current);
  return refused.filter((usage) => !refusedBefore.includes(usage));
}

/**
 * Asks OpenSSL, by a handshake in memory with the certificate at both ends. Its verdict depends on three extensions of
 * every certificate in the chain, of which Node shows only one.
 */
async function refusedUsages({ cert, key, ca = '' }: TlsCredentials): Promise<Usage[]> {
  // OpenSSL reports only the last error. The chain itself is trusted here, so that an unknown issuer hides nothing.
  const secureContext = createSecureContext({ cert, key, ca: ca + cert, allowPartialTrustChain: true });
  const servername = 'self';
  const [near, far] = duplexPair();
  const server = createServer({ requestCert: true, rejectUnauthorized: false });
  // A server ignores `allowPartialTrustChain` among its own options.
  server.addContext(servername, secureContext);
  const client = connect({ socket: near, secureContext, servername, rejectUnauthorized: false });
  server.on('tlsClientError', (error) => client.destroy(error));
  server.on('secureConnection', (socket) => socket.on('error', () => {}));
  client.on('error', () => {});
  const ended = new AbortController();
  const signal = AbortSignal.any([ended.signal, AbortSignal.timeout(handshakeTimeoutMs)]);
  client.once('close', () => ended.abort());
  try {
    const handshake = Promise.all([
      once(server, 'secureConnection', { signal }),
      once(client, 'secureConnect', { signal }),
    ]);
    server.emit('connection', far);
    const [[accepted]] = await handshake;
    const verifiers: [Usage, TLSSocket][] = [
      ['serverAuth', client],
      ['clientAuth', accepted],
    ];
    return verifiers.flatMap(([usage, end]) => (String(end.authorizationError) === 'INVALID_PURPOSE' ? [usage] : []));
  } catch {
    // A handshake that fails for another reason says nothing about the usage.
    return [];
  } finally {
    for (const stream of [client, near, far]) stream.destroy();
  }
}
