import { configError } from '../errors.js';
import type { CertificateAndKey } from './certificate-and-key.js';
import { nameFields } from './name-fields.js';
import { makeCertificate } from './sign.js';
import { type ValidityOptions, validityOf, validityProblems } from './validity.js';

/** Options of `createAuthority`. `days` is 3,650 by default. */
export interface AuthorityOptions extends ValidityOptions {
  /** The common name. Default `Raft authority`. */
  readonly name?: string;
  /** Size of the RSA key. Default 3072. */
  readonly keyBits?: RsaKeyBits;
}

export const rsaKeyBits = [2048, 3072, 4096] as const;

/** The supported sizes of RSA keys. */
export type RsaKeyBits = (typeof rsaKeyBits)[number];

export function* keyProblems(keyBits: unknown): Generator<string> {
  if (keyBits === undefined || (rsaKeyBits as readonly unknown[]).includes(keyBits)) return;
  yield `keyBits: must be one of ${rsaKeyBits.join(', ')}, not ${String(keyBits)}`;
}

/**
 * Creates a certificate authority: an RSA key and the certificate that every node of a cluster trusts. The key can
 * issue node and administrator certificates, so keep it off the nodes.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG`, listing every invalid option.
 */
export async function createAuthority(options: AuthorityOptions = {}): Promise<CertificateAndKey> {
  const { name = 'Raft authority', keyBits = 3072 } = options;
  const problems = [...validityProblems(options), ...keyProblems(keyBits)];
  if (typeof name !== 'string' || name.trim() === '') problems.push('name: must not be empty');
  if (problems.length > 0) throw configError('createAuthority', problems);
  const extensions = [
    { name: 'basicConstraints', cA: true, pathLenConstraint: 0, critical: true },
    { name: 'keyUsage', keyCertSign: true, cRLSign: true, critical: true },
    { name: 'subjectKeyIdentifier' },
  ];
  return makeCertificate({ subject: nameFields(name), extensions, ...validityOf(options, 3650) }, keyBits);
}
