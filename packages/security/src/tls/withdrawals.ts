import type { TLSSocket } from 'node:tls';
import type { LoggerLike, RaftError, TlsCredentials } from '@raft/core';
import { certificatesIn } from '../certificates/pem.js';
import { FollowedLists } from '../revocation/followed-lists.js';
import { ConnectionGuard, type ConnectionOptions } from './connection-guard.js';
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
  readonly #lists: FollowedLists | undefined;
  readonly #logger: LoggerLike;
  #credentials: TlsCredentials;
  #trust: Trust;

  /** Throws if the list is unusable. */
  constructor(credentials: TlsCredentials, { crlFile, intervalMs, logger }: WithdrawalOptions) {
    this.#credentials = credentials;
    this.#logger = logger;
    this.#trust = new Trust(credentials.ca);
    this.#guard = new ConnectionGuard({ trust: () => this.#trust, lists: () => this.#lists?.current ?? [], logger });
    if (crlFile === undefined) return;
    if (credentials.ca === undefined) throw new Error('crlFile needs a caFile, with the authority that signs the list');
    this.#lists = new FollowedLists({
      path: crlFile,
      intervalMs,
      logger,
      authorities: () => [...this.#trust.authorities, ...certificatesIn(this.#credentials.cert).slice(1)],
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

  guard(socket: TLSSocket, options: ConnectionOptions): boolean {
    return this.#guard.add(socket, options);
  }

  adopt(credentials: TlsCredentials): void {
    const before = this.#credentials;
    this.#credentials = credentials;
    if (credentials.ca !== before.ca) {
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
    const [own, ...intermediates] = certificatesIn(this.#credentials.cert);
    if (own === undefined) return;
    if (this.#trust.judge(own, intermediates, this.#lists.current, undefined).fault !== 'CERT_REVOKED') return;
    const message = "this node's own certificate is revoked. Renew it; a restart is not needed";
    this.#logger.error({ serialNumber: own.serialNumber }, message);
  }
}
