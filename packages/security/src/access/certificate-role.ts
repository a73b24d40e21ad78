import type { PeerCertificate } from 'node:tls';
import { isRole, type Role } from './roles.js';

/** The prefix of the role in the organizational unit, so that a department named `admin` grants no rights. */
const unitPrefix = 'raft-';

/** The organizational unit that gives a certificate's holder `role`. */
export const unitOf = (role: Role): string => unitPrefix + role;

/**
 * The role in a client certificate: its organizational unit is `raft-read`, `raft-write` or `raft-admin`. `undefined`
 * if there is none, or more than one. Call it only for a certificate that TLS has verified.
 */
export function roleOfCertificate({ subject }: Pick<PeerCertificate, 'subject'>): Role | undefined {
  // The typings declare one unit, but a certificate can have several.
  const units = [subject?.OU ?? []].flat() as readonly string[];
  const found = units.filter((unit) => unit.startsWith(unitPrefix)).map((unit) => unit.slice(unitPrefix.length));
  return found.length === 1 && isRole(found[0]) ? found[0] : undefined;
}
