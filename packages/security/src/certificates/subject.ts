import { isIP } from 'node:net';
import type { GrantedRole } from '../access/roles.js';

/** The identity in a certificate. */
export interface CertificateSubject {
  readonly commonName: string;
  /** The role at the admin API; `undefined` for a node. */
  readonly role?: GrantedRole | undefined;
  /** DNS names and IP addresses; none for a client. */
  readonly hosts: readonly string[];
  readonly uris?: readonly string[];
  /** Valid for server authentication even without `hosts`. */
  readonly isServer?: boolean;
}

/** The prefix of a client's common name. Node ids have no colon, so a client can never pass for a node. */
export const clientPrefix = 'client:';

const idPattern = /^[A-Za-z0-9._-]{1,128}$/;
const labelPattern = /^[A-Za-z0-9_](?:[A-Za-z0-9_-]{0,126}[A-Za-z0-9_])?$/;

export const isNodeId = (value: unknown): value is string => typeof value === 'string' && idPattern.test(value);

function isHost(value: unknown): boolean {
  if (typeof value !== 'string' || value.length > 253) return false;
  // A certificate has no place for the zone of an IPv6 address, as in `fe80::1%eth0`.
  if (isIP(value) !== 0) return !value.includes('%');
  return value
    .replace(/^\*\./, '')
    .split('.')
    .every((label) => labelPattern.test(label));
}

/** Validates the names for a new certificate. */
export function* nameProblems(option: string, name: unknown, hosts: readonly unknown[] = []): Generator<string> {
  if (!isNodeId(name)) yield `${option}: must be 1 to 128 of A-Z a-z 0-9 . _ -, not ${JSON.stringify(name)}`;
  for (const host of hosts) {
    if (isHost(host)) continue;
    yield `hosts: must be DNS names or IP addresses, without a port${String(host).includes('%') ? ' or a zone' : ''}, not ${JSON.stringify(host)}`;
  }
}
