import { createHash, X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import type { LoggerLike } from '@raft/core';
import type { RevocationList } from '../revocation/list.js';
import type { Handshakes } from './handshakes.js';
import { peerChains } from './peer-chains.js';
import { type Fault, judgeAlone, type Trust, type Verdict } from './trust.js';

/** See `TlsSource.guardConnection`. */
export interface ConnectionOptions {
  readonly outlivesExpiry?: boolean;
  readonly onExpiring?: () => void;
}

/** The connections that have the same certificates. They are judged together. */
interface Holder {
  readonly own: X509Certificate;
  readonly sent: readonly X509Certificate[];
  readonly outlivesExpiry: boolean;
  /** Set if the chain is hidden: `Handshakes.removals` at the time when OpenSSL accepted it. */
  readonly removals: number | undefined;
  readonly sockets: Map<TLSSocket, ConnectionOptions['onExpiring']>;
  /** Undefined until it is judged, and after the authorities or lists have changed. */
  verdict: Verdict | undefined;
}

export interface GuardOptions {
  readonly trust: () => Trust;
  readonly handshakes: Handshakes;
  /** Those of this endpoint's certificate, as DER. The other end often has the same issuer. */
  readonly ownIntermediates: () => readonly Buffer[];
  readonly lists: () => readonly RevocationList[];
  readonly logger: LoggerLike;
}

/** Polling follows a step of the wall clock, which a timer for each expiry would miss. */
const sweepIntervalMs = 1_000;
/** Judging thousands of holders at once would delay heartbeats. */
const sliceMs = 10;
/** Changes in a row that each get their full delay. Without a limit, they could keep a withdrawn certificate connected. */
const maxPostponements = 4;
/** The time in which calls can finish, after a client has been asked to reconnect with its renewed certificate. */
const noticeMs = 10_000;
const maxLogged = 1_000;

const explanations: Readonly<Record<Fault, string>> = {
  CERT_REVOKED: 'it is revoked. Its holder needs a new one',
  CERT_UNTRUSTED: 'its authority is no longer trusted. Its holder needs one from a trusted authority',
  CERT_HAS_EXPIRED: 'it has expired, or its issuer has. Its holder needs a new one',
  UNABLE_TO_GET_ISSUER_CERT:
    'Node.js hides its chain, so the revocation list cannot be checked. Add its intermediates to ca_file',
};

const unverifiable =
  'Node.js hides its chain, and its handshake may rest on an authority that is no longer trusted. If it is still valid, add its intermediates to ca_file';

/** TLS checks a certificate only at the handshake. This ends the connections whose certificates become invalid later. */
export class ConnectionGuard {
  readonly #options: GuardOptions;
  /** By the hash of their certificates. A sweep removes those without connections. */
  readonly #holders = new Map<string, Holder>();
  /** See `peerChains`. */
  readonly #chains = new Map<string, readonly Buffer[]>();
  /** A rejected holder tries again at once, so each certificate is logged once. */
  readonly #logged = new Set<string>();
  /** Set while there are holders. It does not keep the process alive. */
  #timer: NodeJS.Timeout | undefined;
  #postponements = 0;

  constructor(options: GuardOptions) {
    this.#options = options;
  }

  /** See `TlsSource.guardConnection`. */
  add(socket: TLSSocket, { outlivesExpiry = false, onExpiring }: ConnectionOptions): boolean {
    if (socket.destroyed) return false;
    if (!socket.authorized) return true;
    const holder = this.#holderOf(socket, outlivesExpiry);
    const verdict: Verdict = holder === undefined ? { fault: 'CERT_UNTRUSTED' } : this.#verdictOf(holder);
    if (holder === undefined || verdict.fault !== undefined) {
      if (holder !== undefined) this.#log(holder);
      Object.assign(socket, { authorized: false, authorizationError: verdict.fault });
      return false;
    }
    this.#options.handshakes.remember(socket, holder.own, verdict.validUntil);
    // A second handshake could bring another certificate.
    socket.disableRenegotiation();
    holder.sockets.set(socket, onExpiring);
    socket.once('close', () => holder.sockets.delete(socket));
    return true;
  }

  /** Call it after the authorities or the lists have changed. It counts for open connections within `delayMs`, and for new ones at once. */
  judgeAgain(delayMs: number): void {
    for (const holder of this.#holders.values()) holder.verdict = undefined;
    this.#logged.clear();
    if (this.#timer === undefined) return;
    if (delayMs === 0 || this.#postponements++ < maxPostponements) this.#sweepIn(delayMs);
  }

  #holderOf(socket: TLSSocket, outlivesExpiry: boolean): Holder | undefined {
    let holder: Holder | undefined;
    for (const [own, ...sent] of peerChains(socket, this.#chains)) {
      if (own === undefined) break;
      holder = this.#holderWith(own, sent, outlivesExpiry);
      if (this.#isDecided(holder)) return holder;
    }
    if (holder === undefined || holder.sent.length > 0) return holder;
    // The chain is hidden in a resumed session, and by the servers of some Nodes (nodejs/node#65579).
    const { handshakes, ownIntermediates } = this.#options;
    const { own } = holder;
    const sibling = this.#holderWith(own.raw, ownIntermediates(), outlivesExpiry);
    if (this.#isDecided(sibling)) return sibling;
    if (handshakes.isCurrent(socket, own)) return this.#holderWith(own.raw, [], outlivesExpiry, handshakes.removals);
    if (sibling.verdict?.fault === 'CERT_UNTRUSTED') this.#log(sibling, unverifiable);
    return sibling;
  }

  #holderWith(own: Buffer, sent: readonly Buffer[], outlivesExpiry: boolean, removals?: number): Holder {
    const hash = createHash('sha256')
      .update(`${removals} `)
      .update(Buffer.concat([own, ...sent]));
    const key = `${outlivesExpiry} ${hash.digest('base64')}`;
    const holder = this.#holders.get(key) ?? {
      own: new X509Certificate(own),
      sent: sent.map((raw) => new X509Certificate(raw)),
      outlivesExpiry,
      removals,
      sockets: new Map(),
      verdict: undefined,
    };
    this.#holders.set(key, holder);
    if (this.#timer === undefined) this.#sweepIn(sweepIntervalMs);
    return holder;
  }

  /** OpenSSL has just found a trusted chain that has not expired, so any other fault may come from an incomplete one. */
  #isDecided(holder: Holder): boolean {
    const { fault } = this.#verdictOf(holder);
    return fault === undefined || fault === 'CERT_REVOKED';
  }

  #verdictOf(holder: Holder): Verdict {
    const { own, sent, outlivesExpiry, removals, verdict } = holder;
    if (verdict !== undefined && (verdict.fault !== undefined || Date.now() < verdict.validUntil)) return verdict;
    const { trust, lists, handshakes } = this.#options;
    const now = outlivesExpiry ? undefined : Date.now();
    const restsOnHandshake = removals === handshakes.removals;
    holder.verdict = restsOnHandshake ? judgeAlone(own, lists(), now) : trust().judge(own, sent, lists(), now);
    return holder.verdict;
  }

  #sweepIn(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = this.#holders.size === 0 ? undefined : setTimeout(() => this.#sweep(), delayMs).unref();
  }

  /** After a pause it starts from the top, where the holders are judged already and cost almost nothing. */
  #sweep(): void {
    this.#postponements = 0;
    const deadline = performance.now() + sliceMs;
    for (const [key, holder] of this.#holders) {
      const { verdict, sockets } = holder;
      if (sockets.size > 0 && this.#verdictOf(holder).fault !== undefined) {
        this.#log(holder);
        for (const socket of sockets.keys()) socket.destroy();
        sockets.clear();
      }
      if (sockets.size === 0) this.#holders.delete(key);
      if (holder.verdict !== verdict && performance.now() > deadline) return this.#sweepIn(0);
    }
    this.#sweepIn(sweepIntervalMs);
    this.#announceExpiries();
  }

  #announceExpiries(): void {
    const soon = Date.now() + noticeMs;
    for (const { verdict, sockets } of this.#holders.values()) {
      if (verdict === undefined || verdict.fault !== undefined || soon < verdict.validUntil) continue;
      for (const onExpiring of sockets.values()) if (onExpiring) onExpiring();
    }
  }

  #log({ own, verdict, removals }: Holder, explanation?: string): void {
    // The removed authority may be another one. The holder's next handshake decides.
    if (removals !== undefined && verdict?.fault === 'CERT_UNTRUSTED') return;
    if (verdict?.fault === undefined || this.#logged.has(own.fingerprint256)) return;
    if (this.#logged.size >= maxLogged) this.#logged.clear();
    this.#logged.add(own.fingerprint256);
    const [subject, issuer] = [own.subject, own.issuer].map((name) => name?.replaceAll('\n', ', '));
    const fields = { subject, issuer, serialNumber: own.serialNumber };
    this.#options.logger.warn(
      fields,
      `a certificate is rejected, also on open connections: ${explanation ?? explanations[verdict.fault]}`,
    );
  }
}
