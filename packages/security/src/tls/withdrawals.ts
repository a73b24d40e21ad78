import type { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import type { LoggerLike, RaftError, TlsCredentials } from '@raft/core';
import { certificatesIn } from '../certificates/pem.js';
import { FollowedLists } from '../revocation/followed-lists.js';
import { ConnectionGuard, type ConnectionOptions } from './connection-guard.js';
import { Handshakes } from './handshakes.js';
import { Trust } from './trust.js';

export interface WithdrawalOptions {
  readonly crlFile: string | undefined;
  readonly intervalMs: number;
  readonly logger: LoggerLike;
}

/**
 * A healthy member's connection can still have a certificate that was replaced since. When the authorities change, transports renew
 * their connections without losing a message, and get this long for it.
 */
const renewalMs = 2_000;

/** Applies the current authorities and revocation lists of one endpoint to its connections. */
export class Withdrawals {
  readonly #guard: ConnectionGuard;
  readonly #handshakes: Handshakes;
  readonly #lists: FollowedLists | undefined;
  readonly #logger: LoggerLike;
  #credentials: TlsCredentials;
  /** This endpoint's certificate, and then its intermediates. */
  #chain: readonly X509Certificate[];
  #trust: Trust;
  #isRevoked = false;

  /** Throws if the list is unusable. */
  constructor(credentials: TlsCredentials, { crlFile, intervalMs, logger }: WithdrawalOptions) {
    this.#credentials = credentials;
    this.#logger = logger;
    this.#trust = new Trust(credentials.ca);
    this.#chain = certificatesIn(credentials.cert);
    this.#handshakes = new Handshakes(credentials.ca);
    this.#guard = new ConnectionGuard({
      trust: () => this.#trust,
      handshakes: this.#handshakes,
      ownIntermediates: () => this.#chain.slice(1).map(({ raw }) => raw),
      lists: () => this.#lists?.current ?? [],
      logger,
    });
    if (crlFile === undefined) return;
    if (credentials.ca === undefined) throw new Error('crlFile needs a caFile, with the authority that signs the list');
    this.#lists = new FollowedLists({
      path: crlFile,
      intervalMs,
      logger,
      authorities: () => [...this.#trust.authorities, ...this.#chain.slice(1)],
      onChange: () => {
        this.#guard.judgeAgain(0);
        this.#reportOwnRevocation();
      },
    });
    this.#reportOwnRevocation();
  }

  /** Why the list's file was rejected. */
  get problem(): RaftError | undefined {
    return this.#lists?.problem;
  }

  /** Whether the lists revoke this endpoint's own certificate. */
  get isRevoked(): boolean {
    return this.#isRevoked;
  }

  guard(socket: TLSSocket, options: ConnectionOptions): boolean {
    return this.#guard.add(socket, options);
  }

  adopt(credentials: TlsCredentials): void {
    const before = this.#credentials;
    this.#credentials = credentials;
    this.#chain = certificatesIn(credentials.cert);
    if (credentials.ca !== before.ca) {
      this.#handshakes.adopt(credentials.ca);
      this.#trust = new Trust(credentials.ca);
      this.#guard.judgeAgain(renewalMs);
    }
    this.#reportOwnRevocation();
  }

  /** Resolves to whether the lists changed. */
  async reload(): Promise<boolean> {
    return (await this.#lists?.reload()) ?? false;
  }

  /** Stops polling the list. Open connections stay guarded. */
  close(): void {
    this.#lists?.close();
  }

  #reportOwnRevocation(): void {
    if (this.#lists === undefined) return;
    const [own, ...intermediates] = this.#chain;
    if (own === undefined) return;
    this.#isRevoked = this.#trust.judge(own, intermediates, this.#lists.current, undefined).fault === 'CERT_REVOKED';
    if (!this.#isRevoked) return;
    const message = "this node's own certificate is revoked. Renew it; a restart is not needed";
    this.#logger.error({ serialNumber: own.serialNumber }, message);
  }
}
