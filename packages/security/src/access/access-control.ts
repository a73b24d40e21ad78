import type {
  AccessControl,
  AccessRequest,
  AnyPrincipal,
  AuditRecord,
  MonitorAccessRequest,
  Principal,
  UserAccessRequest,
  UserPrincipal,
} from '@raft/base';
import { type Clock, type LoggerLike, RaftError, silentLogger, systemClock } from '@raft/core';
import { Audit, type Entry } from './audit.js';
import { credentialRoleOf, userOfCertificate } from './certificate-role.js';
import { FailureLimiter } from './failure-limiter.js';
import { includesRole, type Role } from './roles.js';
import { isTooShortFrom, minSecretLength } from './strength.js';
import type { TokenAuthenticator } from './token-authenticator.js';

export interface AccessControlOptions {
  /** Authenticates callers by token. Default: no token is accepted. */
  readonly authenticator?: TokenAuthenticator;
  /** The role of callers with neither a token nor a certificate with a role. Default: they are rejected. */
  readonly anonymousRole?: Role;
  /** Wrong tokens allowed per address and window before it is rate-limited. Default 10. */
  readonly maxFailures?: number;
  /** The window in milliseconds, counted from an address's first wrong token. Default 60,000. */
  readonly failureWindowMs?: number;
  /** The number of addresses tracked; beyond it the oldest is evicted. Default 10,000. */
  readonly maxFailingAddresses?: number;
  /** Called for every rejection, and with the result of every `perform`. */
  readonly onAudit?: (record: AuditRecord) => void;
  /** Also receives the audit records, at level info; at most 200 rejections in 10 s. Default: silent. */
  readonly logger?: LoggerLike;
  /** Default: the system's. */
  readonly clock?: Pick<Clock, 'now' | 'wallNow'>;
}

const rateLimited = (retryAfterMs: number): RaftError => {
  const message = `too many wrong tokens from this address; try again in ${Math.ceil(retryAfterMs / 1000)} s`;
  return new RaftError('RAFT_RATE_LIMITED', message, { details: { retryAfterMs: Math.ceil(retryAfterMs) } });
};

/** A random token of this length has 128 bits even in hexadecimal, so no rate of guesses finds it. */
const unguessableLength = 32;

type Request = AccessRequest & Partial<MonitorAccessRequest>;

function checkedUser(user: UserPrincipal, { action, role, allowsUsers, users }: Request): UserPrincipal {
  if (allowsUsers !== true) {
    const message = `'${user.name}' is a user, which may only use its keys of the map, and '${action}' requires the role ${role}`;
    throw new RaftError('RAFT_FORBIDDEN', message);
  }
  if (users?.has(user.name) !== false) return user;
  throw new RaftError(
    'RAFT_FORBIDDEN',
    `there is no user '${user.name}': an administrator adds it with \`raft user add\``,
  );
}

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
    const { onAudit, logger = silentLogger, clock = systemClock } = options;
    const listener = onAudit || undefined;
    this.#options = options;
    this.#limiter = new FailureLimiter({ maxFailures, windowMs, maxAddresses }, clock);
    this.#audit = new Audit({ listener, logger, clock });
  }

  authorize(request: MonitorAccessRequest): AnyPrincipal;
  authorize(request: UserAccessRequest): Principal | UserPrincipal;
  authorize(request: AccessRequest): Principal;
  authorize(request: Request): AnyPrincipal {
    const { action: what, address: from, role } = request;
    let who: string | null = null;
    try {
      const principal = this.#identify(request);
      who = principal.name;
      if (principal.role === 'user') return checkedUser(principal, request);
      if (principal.role === 'monitor' ? request.allowsMonitor : includesRole(principal.role, role)) return principal;
      throw new RaftError('RAFT_FORBIDDEN', `'${who}' has the role ${principal.role}, and '${what}' requires ${role}`);
    } catch (error) {
      this.#audit.rejected({ who, what, from }, error);
      throw error;
    }
  }

  async perform<T>(request: AccessRequest, operation: (principal: Principal) => T | Promise<T>): Promise<T> {
    const principal = this.authorize(request);
    const entry = { who: principal.name, what: request.action, from: request.address };
    const ended = (): Entry => (request.changes === undefined ? entry : { ...entry, changes: request.changes() });
    try {
      const result = await operation(principal);
      this.#audit.record(ended());
      return result;
    } catch (error) {
      this.#audit.record(ended(), error);
      throw error;
    }
  }

  userOf({ token, certificate }: Pick<AccessRequest, 'token' | 'certificate'>): string | undefined {
    if (token === undefined) return certificate && userOfCertificate(certificate);
    const { authenticator } = this.#options;
    return authenticator?.userOf ? authenticator.userOf(token) : undefined;
  }

  shortTokens(): readonly string[] {
    return this.#options.authenticator?.shortTokens?.() ?? [];
  }

  audit(entry: Entry, error?: unknown): void {
    const isDenial = error instanceof RaftError && ['RAFT_FORBIDDEN', 'RAFT_UNAUTHENTICATED'].includes(error.code);
    if (isDenial) this.#audit.rejected(entry, error);
    else this.#audit.record(entry, error);
  }

  #identify(request: Request): AnyPrincipal {
    const { token, certificate, action, role } = request;
    if (token !== undefined) return this.#byToken(token, request);
    const user = this.userOf({ certificate });
    if (user !== undefined) return { name: user, role: 'user' };
    const certified = certificate && credentialRoleOf(certificate);
    const name = certificate?.subject?.CN ?? certificate?.subjectaltname ?? 'certificate without a name';
    if (certified !== undefined) return { name: String(name), role: certified };
    const { anonymousRole } = this.#options;
    if (anonymousRole !== undefined) return { name: 'anonymous', role: anonymousRole };
    const message = `'${action}' requires the role ${role}: send a token or a client certificate with that role`;
    throw new RaftError('RAFT_UNAUTHENTICATED', message);
  }

  #ownerOf(token: string, users: Request['users']): AnyPrincipal | undefined {
    const { authenticator } = this.#options;
    const principal = authenticator?.authenticate(token);
    if (principal instanceof Promise) {
      // Nobody awaits it, so its rejection would end the process.
      principal.catch(() => {});
      throw new RaftError('RAFT_FORBIDDEN', 'the authenticator returned a promise; it must be synchronous');
    }
    if (principal !== undefined) return principal;
    const user = this.userOf({ token }) ?? users?.nameOfToken(token);
    if (user !== undefined) return { name: user, role: 'user' };
    const monitor = authenticator?.monitorOf ? authenticator.monitorOf(token) : undefined;
    return monitor === undefined ? undefined : { name: monitor, role: 'monitor' };
  }

  #byToken(token: string, { address, users, wasAccepted }: Request): AnyPrincipal {
    const mayBeGuess = wasAccepted !== true && token.length < unguessableLength;
    const isTooShort = isTooShortFrom(address, token);
    const owner = isTooShort ? undefined : this.#ownerOf(token, users);
    if (owner !== undefined && (!mayBeGuess || this.#limiter.admits(address, owner.name))) return owner;
    // A blocked token fails exactly as a wrong one does, or a correct guess would stand out.
    const waitMs = this.#limiter.failed(address, mayBeGuess ? token : undefined);
    if (waitMs > 0) throw rateLimited(waitMs);
    const next = isTooShort
      ? `beyond loopback, a token needs ${minSecretLength} characters or more`
      : 'check whether it was replaced';
    throw new RaftError('RAFT_UNAUTHENTICATED', `the token is not valid on this node; ${next}`);
  }
}

/** Creates access control with roles, tokens, client certificates and an audit log. It is independent of HTTP. */
export const accessControl = (options: AccessControlOptions = {}): Required<AccessControl> => new Access(options);
