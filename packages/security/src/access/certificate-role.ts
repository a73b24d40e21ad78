import type { PeerCertificate } from 'node:tls';
import { clientPrefix } from '../certificates/subject.js';
import { type GrantedRole, isCredentialRole, isRole, type Role } from './roles.js';

/** The prefix of the role in the organizational unit, so that a department named `admin` grants no rights. */
const unitPrefix = 'raft-';

/** The organizational unit that gives a certificate's holder `role`. */
export const unitOf = (role: GrantedRole): string => unitPrefix + role;

/**
 * The role in a client certificate: its organizational unit is `raft-read`, `raft-write` or `raft-admin`. `undefined`
 * if there is none, or more than one. Call it only for a certificate that TLS has verified.
 */
export function roleOfCertificate(certificate: Pick<PeerCertificate, 'subject'>): Role | undefined {
  const role = credentialRoleOf(certificate);
  return isRole(role) ? role : undefined;
}

/** The user that a certificate with the unit `raft-user` stands for: its common name. */
export function userOfCertificate(certificate: Pick<PeerCertificate, 'subject'>): string | undefined {
  if (credentialRoleOf(certificate) !== 'user') return undefined;
  const name = String(certificate.subject.CN ?? '');
  return name.startsWith(clientPrefix) ? name.slice(clientPrefix.length) : name;
}

/** Like `roleOfCertificate`, but also gives `user` and `monitor`. */
export function credentialRoleOf({ subject }: Pick<PeerCertificate, 'subject'>): GrantedRole | undefined {
  // The typings declare one unit, but a certificate can have several.
  const units = [subject?.OU ?? []].flat() as readonly string[];
  const found = units.filter((unit) => unit.startsWith(unitPrefix)).map((unit) => unit.slice(unitPrefix.length));
  return found.length === 1 && isCredentialRole(found[0]) ? found[0] : undefined;
}
