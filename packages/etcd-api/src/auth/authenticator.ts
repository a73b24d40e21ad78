import type { Socket } from 'node:net';
import type { PeerCertificate, TLSSocket } from 'node:tls';
import { silentLogger } from '@raft/core';
import type { KvPrincipal } from '@raft/kv/access';
import { accessControl, credentialRoleOf, type Role } from '@raft/security';
import type { Backend } from '../backend.js';
import type { CallLimit } from '../grpc/call-limit.js';
import { currentOf, type Settings } from '../options.js';
import { Caller } from './caller.js';
import { Tokens } from './tokens.js';

/** The client at the other end of a connection. */
export interface Peer {
  readonly address: string;
  /** Verified by TLS. Undefined if the port requires none. */
  readonly certificate: PeerCertificate | undefined;
}

/** No user has this name, so the map answers `invalid auth token`. */
const nobody: KvPrincipal = { user: '', login: 0 };

/** These calls show no keys, and operators need them most while a member cannot catch up. */
const diagnostics = /^GET \/metrics$|\.(Maintenance\/(Status|Alarm)|Cluster\/MemberList|Health\/\w+)$/;

/**
 * Finds out who makes a call. Two checks apply, and both must pass: the role of the certificate, if the port requires one, and the
 * permissions of the user, if there is one.
 */
export class Authenticator {
  readonly #access: ReturnType<typeof accessControl>;
  readonly #tokens = new Tokens();
  readonly #backend: Backend;
  readonly #settings: Settings;

  constructor(backend: Backend, settings: Settings) {
    this.#backend = backend;
    this.#settings = settings;
    // The server's rate-limited logger would drop audit records.
    const logger = settings.logger ?? silentLogger;
    this.#access = accessControl({ logger, ...(settings.defaultRole && { anonymousRole: settings.defaultRole }) });
  }

  peerOf(socket: Socket): Peer {
    const { tls } = this.#settings;
    const hasCertificate = tls !== undefined && currentOf(tls).ca !== undefined;
    return {
      address: socket.remoteAddress ?? '',
      certificate: hasCertificate ? (socket as TLSSocket).getPeerCertificate() : undefined,
    };
  }

  /** Throws unless the certificate has the role, or is that of a user. */
  authorize({ address, certificate }: Peer, action: string, needed: Role | 'monitor'): void {
    if (certificate === undefined) return;
    const allowsMonitor = needed === 'monitor';
    const role = allowsMonitor ? 'read' : needed;
    this.#access.authorize({ action, role, address, certificate, allowsUsers: true, allowsMonitor });
  }

  /** It is a promise only if this member has to catch up first. */
  callerOf(peer: Peer, action: string, token: string | undefined, limit?: CallLimit): Caller | Promise<Caller> {
    const caller = (principal: KvPrincipal | undefined): Caller =>
      new Caller(this.#backend, principal, {
        address: peer.address,
        name: principal?.user || (peer.certificate && nameOf(peer.certificate)),
        action,
        limit,
        authorize: (role) => this.authorize(peer, action, role),
        audit: (entry, error) => this.#access.audit(entry, error),
      });
    const backend = this.#backend;
    const judge = (): KvPrincipal | undefined => {
      const { users } = backend;
      // As in etcd, a token is ignored while Auth is off.
      return token && users?.enabled === true
        ? (this.#tokens.loginOf(token, users) ?? nobody)
        : this.#principalOf(peer);
    };
    const principal = judge();
    // The token may be newer than this member's state, and a member that has just started may not know of a revocation.
    const isDoubtful = token ? principal?.login === undefined || principal === nobody : false;
    const needsNoUsers = principal === undefined || (principal.user === null && diagnostics.test(action));
    if (!isDoubtful && (backend.hasCaughtUp || needsNoUsers)) return caller(principal);
    return backend.status('linearizable', limit).then(() => caller(judge()));
  }

  /** Undefined for a certificate with a role, which `authorize` alone limits. */
  #principalOf({ certificate }: Peer): KvPrincipal | undefined {
    if (certificate === undefined) return { user: null };
    const role = credentialRoleOf(certificate);
    if (role !== undefined && role !== 'user') return undefined;
    // As in etcd, the common name of any other certificate is its user while Auth is on.
    const named = this.#backend.users?.enabled === true && certificate.subject?.CN ? nameOf(certificate) : null;
    return { user: this.#access.userOf({ certificate }) ?? named };
  }
}

const nameOf = ({ subject, subjectaltname }: PeerCertificate): string =>
  String(subject?.CN ?? subjectaltname ?? 'certificate without a name');
