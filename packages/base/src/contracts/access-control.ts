import type { PeerCertificate } from 'node:tls';
import type { RaftErrorCode } from './errors.js';

/** The roles that cover all keys. Each includes those before it. */
export type AccessRole = 'read' | 'write' | 'admin';

/** An authenticated caller. */
export interface Principal {
  /** The name in the audit log. */
  readonly name: string;
  readonly role: AccessRole;
}

/** An authenticated user of the map. The map's state machine decides what it may do. */
export interface UserPrincipal {
  readonly name: string;
  readonly role: 'user';
}

/** One line of the audit log, as plain data. */
export interface AuditRecord {
  /** Milliseconds since 1970. */
  readonly time: number;
  /** The name of the token or certificate; `null` when none was accepted. */
  readonly who: string | null;
  /** The requested action. */
  readonly what: string;
  /** The caller's address. */
  readonly from: string;
  /** The keys, prefixes, leases, users and roles that it changed, such as `delete the prefix "billing/"`. Never a value, or the id of a web session. */
  readonly changes?: readonly string[];
  /** `ok`, or the code of the error. */
  readonly result: 'ok' | RaftErrorCode;
}

/** A request to authorize. */
export interface AccessRequest {
  /** The action as the audit log names it: `POST /nodes/remove`. */
  readonly action: string;
  /** The required role. */
  readonly role: AccessRole;
  /**
   * The caller's IP address. Behind a proxy, use the address that the proxy reports, never a header that clients can
   * set.
   */
  readonly address: string;
  /** The caller's token. Unless `address` is loopback, one of fewer than 16 characters is rejected. */
  readonly token?: string | undefined;
  /** The caller's certificate, verified by TLS. Used when there is no token. */
  readonly certificate?: Pick<PeerCertificate, 'subject' | 'subjectaltname'> | undefined;
  /** For `perform`: says after the operation what it has changed, for the audit log. */
  readonly changes?: () => readonly string[];
}

/** A request of a server that passes users on to the map. */
export interface UserAccessRequest extends AccessRequest {
  /** Accepts a user, whatever `role` is. The server must then name it in every request to the state machine. */
  readonly allowsUsers: boolean;
  /** The token was accepted earlier on this connection, so it is no guess. */
  readonly wasAccepted?: boolean;
  /** The users of the map. Default: any name is accepted, and only configured tokens are. */
  readonly users?: { has(name: string): boolean; nameOfToken(token: string): string | undefined };
}

export interface MonitorAccessRequest extends UserAccessRequest {
  /** Accepts the role `monitor`, whatever `role` is. */
  readonly allowsMonitor: boolean;
}

export type AnyPrincipal = Principal | UserPrincipal | { readonly name: string; readonly role: 'monitor' };

/** Authorizes requests and audits them. */
export interface AccessControl {
  /** For a server that also accepts monitors. */
  authorize(request: MonitorAccessRequest): AnyPrincipal;
  /** For a server that also accepts users of the map. */
  authorize(request: UserAccessRequest): Principal | UserPrincipal;
  /**
   * Returns the caller. Rejections are audited.
   *
   * @throws {RaftError} `RAFT_UNAUTHENTICATED` for missing or invalid credentials, `RAFT_FORBIDDEN` for an insufficient
   * role and for a user of the map, `RAFT_RATE_LIMITED` with `details.retryAfterMs` after too many wrong tokens.
   */
  authorize(request: AccessRequest): Principal;
  /** Authorizes, runs `operation`, audits its result and returns it. */
  perform<T>(request: AccessRequest, operation: (principal: Principal) => T | Promise<T>): Promise<T>;
  /** The user that a configured token or a certificate stands for. It neither audits nor limits guesses. */
  userOf?(credentials: Pick<AccessRequest, 'token' | 'certificate'>): string | undefined;
  /** The names of the tokens that are too short for use beyond loopback. */
  shortTokens?(): readonly string[];
  /** Writes a record. `error` is undefined for a success. */
  audit?(entry: Omit<AuditRecord, 'time' | 'result'>, error?: unknown): void;
}
