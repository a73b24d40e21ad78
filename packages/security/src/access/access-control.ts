import type { PeerCertificate } from 'node:tls';
import { type Clock, type LoggerLike, RaftError, silentLogger, systemClock } from '@raft/core';
import { Audit, type AuditRecord } from './audit.js';
import { roleOfCertificate } from './certificate-role.js';
import { FailureLimiter } from './failure-limiter.js';
import { includesRole, type Role } from './roles.js';
import type { Principal, TokenAuthenticator } from './token-authenticator.js';

export interface AccessControlOptions {
  /** Knows callers by their tokens. Default: no token is accepted. */
  readonly authenticator?: TokenAuthenticator;
  /** What callers may do who show neither a token nor a certificate with a role. Default: nothing. */
  readonly anonymousRole?: Role;
  /** Wrong tokens that an address may show within the window before it has to wait. Default 10. */
  readonly maxFailures?: number;
  /** Milliseconds from an address's first wrong token until all are forgotten. Default 60,000. */
  readonly failureWindowMs?: number;
  /** Addresses whose failures are remembered; past it the oldest is forgotten. Default 10,000. */
  readonly maxFailingAddresses?: number;
  /** Called with every refusal, and with the outcome of everything that `perform` does. */
  readonly onAudit?: (record: AuditRecord) => void;
  /** Gets the audit records, too, at level info; of a flood of refusals, at most 200 in 10 s. Default: silent. */
  readonly logger?: LoggerLike;
  /** Default: the system's. */
  readonly clock?: Pick<Clock, 'now' | 'wallNow'>;
}

/** Somebody wants something. */
export interface AccessRequest {
  /** What, in the words of the audit log: `POST /nodes/remove`. */
  readonly action: string;
  /** The role that it takes. */
  readonly role: Role;
  /** The caller's IP address. Behind a proxy: what that proxy says, and never a header that anybody can send. */
  readonly address: string;
  /** The token that the caller shows. */
  readonly token?: string | undefined;
  /** The caller's certificate, once TLS has verified it. Looked at when there is no token. */
  readonly certificate?: Pick<PeerCertificate, 'subject'> | undefined;
}

/** Decides who may do what, and says who did. */
export interface AccessControl {
  /**
   * Who asks. Refusals are audited.
   *
   * @throws {RaftError} `RAFT_UNAUTHENTICATED` when nobody known does, `RAFT_FORBIDDEN` when the role is not enough,
   * `RAFT_RATE_LIMITED` with `details.retryAfterMs` after too many wrong tokens.
   */
  authorize(request: AccessRequest): Principal;
  /** Authorizes, runs `operation`, and audits its outcome, which is passed on. */
  perform<T>(request: AccessRequest, operation: (principal: Principal) => T | Promise<T>): Promise<T>;
}

const rateLimited = (retryAfterMs: number): RaftError => {
  const message = `too many wrong tokens from this address; try again in ${Math.ceil(retryAfterMs / 1000)} s`;
  return new RaftError('RAFT_RATE_LIMITED', message, { details: { retryAfterMs: Math.ceil(retryAfterMs) } });
};

class Access implements AccessControl {
  readonly #options: AccessControlOptions;
  readonly #limiter: FailureLimiter;
  readonly #audit: Audit;

  constructor(options: AccessControlOptions) {
    const {
      maxFailures = 10,
      failureWindowMs: windowMs = 60_000,
      maxFailingAddresses: maxAddresses = 10_000,
    } = options;
    const { onAudit: listener, logger = silentLogger, clock = systemClock } = options;
    this.#options = options;
    this.#limiter = new FailureLimiter({ maxFailures, windowMs, maxAddresses }, clock);
    this.#audit = new Audit({ listener, logger, clock });
  }

  authorize(request: AccessRequest): Principal {
    const { action: what, address: from, role } = request;
    let who: string | null = null;
    try {
      const principal = this.#identify(request);
      who = principal.name;
      if (includesRole(principal.role, role)) return principal;
      throw new RaftError('RAFT_FORBIDDEN', `'${who}' has the role ${principal.role}, and '${what}' takes ${role}`);
    } catch (error) {
      this.#audit.rejected({ who, what, from }, error);
      throw error;
    }
  }

  async perform<T>(request: AccessRequest, operation: (principal: Principal) => T | Promise<T>): Promise<T> {
    const principal = this.authorize(request);
    const entry = { who: principal.name, what: request.action, from: request.address };
    try {
      const result = await operation(principal);
      this.#audit.record(entry);
      return result;
    } catch (error) {
      this.#audit.record(entry, error);
      throw error;
    }
  }

  #identify({ token, address, certificate, action, role }: AccessRequest): Principal {
    if (token !== undefined) return this.#byToken(token, address);
    const certified = certificate && roleOfCertificate(certificate);
    if (certified !== undefined) return { name: String(certificate?.subject.CN), role: certified };
    const { anonymousRole } = this.#options;
    if (anonymousRole !== undefined) return { name: 'anonymous', role: anonymousRole };
    const message = `'${action}' takes the role ${role}: show a token, or a client certificate that has it`;
    throw new RaftError('RAFT_UNAUTHENTICATED', message);
  }

  #byToken(token: string, address: string): Principal {
    const refusedMs = this.#limiter.refusedMs(address);
    if (refusedMs > 0) throw rateLimited(refusedMs);
    const principal = this.#options.authenticator?.authenticate(token);
    if (principal !== undefined) return principal;
    const waitMs = this.#limiter.failed(address, token);
    if (waitMs > 0) throw rateLimited(waitMs);
    throw new RaftError('RAFT_UNAUTHENTICATED', 'the token is not known here. Was it replaced?');
  }
}

/** Roles, tokens, client certificates and the audit log, for whatever takes requests: it knows no HTTP. */
export const accessControl = (options: AccessControlOptions = {}): AccessControl => new Access(options);
