import { sign, X509Certificate } from 'node:crypto';
import type { CertificateAndKey } from '../certificates/certificate-and-key.js';
import { type CertificateDetails, inspectCertificates } from '../certificates/inspect.js';
import { type Issuer, issuerFrom } from '../certificates/issuer.js';
import { certificatesIn } from '../certificates/pem.js';
import { validityOf } from '../certificates/validity.js';
import { configError, reasonOf } from '../errors.js';
import { bytesOf, encode, fieldsOfCertificate, Tag } from './der.js';
import type { RevocationList } from './list.js';
import { checkFileSize, parseLists } from './parse.js';

export interface RevokeOptions {
  /** The authority that has issued the certificates. */
  readonly authority: CertificateAndKey;
  /** The certificates to revoke, as PEM. Authorities beside them, as in a chain, are left out. Default: none. */
  readonly certs?: readonly string[];
  /** The authority's present list, as PEM or DER. Its entries are kept. Default: an empty one. */
  readonly crl?: string | Uint8Array | undefined;
}

export interface RevokeResult {
  /** The new list, as PEM. It is valid as long as the authority. */
  readonly crl: string;
  /** The certificates that were added. */
  readonly revoked: readonly CertificateDetails[];
  /** Those that the list had before. */
  readonly alreadyRevoked: readonly CertificateDetails[];
}

const sha256WithRsa = Buffer.from('300d06092a864886f70d01010b0500', 'hex');
const version2 = encode(Tag.integer, Buffer.of(1));
const extensionIds = { authorityKeyIdentifier: '551d23', crlNumber: '551d14' } as const;
const keyIdentifierTag = 0x80;

const refusal = (problem: string, cause?: unknown) => configError('nothing was revoked', [problem], cause);

/** RFC 5280 §5.1.2.4: years before 2050 have two digits. */
function timeOf(date: Date): Buffer {
  const digits = `${date.toISOString().slice(0, 19).replace(/\D/g, '')}Z`;
  return date.getUTCFullYear() < 2050
    ? encode(Tag.utcTime, Buffer.from(digits.slice(2)))
    : encode(Tag.generalizedTime, Buffer.from(digits));
}

function extension(name: keyof typeof extensionIds, value: Buffer): Buffer {
  const id = encode(Tag.objectId, Buffer.from(extensionIds[name], 'hex'));
  return encode(Tag.sequence, id, encode(Tag.octetString, value));
}

function extensionsOf({ keyIdentifier }: Issuer): Buffer {
  // The number must grow from list to list, which the time does without a counter.
  const extensions = [extension('crlNumber', encode(Tag.integer, bytesOf(Date.now())))];
  if (keyIdentifier !== undefined) {
    const identifier = encode(keyIdentifierTag, Buffer.from(keyIdentifier, 'latin1'));
    extensions.push(extension('authorityKeyIdentifier', encode(Tag.sequence, identifier)));
  }
  return encode(Tag.explicit0, encode(Tag.sequence, ...extensions));
}

function signedList(issuer: Issuer, signer: X509Certificate, entries: Buffer): string {
  const { notBefore } = validityOf({}, 1);
  const content = encode(
    Tag.sequence,
    version2,
    sha256WithRsa,
    fieldsOfCertificate(signer.raw).subject.bytes,
    timeOf(notBefore),
    timeOf(issuer.notAfter),
    ...(entries.length === 0 ? [] : [encode(Tag.sequence, entries)]),
    extensionsOf(issuer),
  );
  const signature = encode(Tag.bitString, Buffer.of(0), sign('sha256', content, issuer.key));
  const base64 = encode(Tag.sequence, content, sha256WithRsa, signature).toString('base64');
  return `-----BEGIN X509 CRL-----\n${base64.replace(/.{1,64}/g, '$&\n')}-----END X509 CRL-----\n`;
}

function presentLists(crl: RevokeOptions['crl'], signer: X509Certificate): RevocationList[] {
  if (crl === undefined) return [];
  try {
    const lists = parseLists(Buffer.from(crl));
    if (lists.every((list) => list.isSignedBy(signer))) return lists;
    throw new Error('it is from another authority, or corrupt');
  } catch (error) {
    const next = "Restore this authority's list, for example from a node";
    throw refusal(`the present list cannot be used: ${reasonOf(error)}. ${next}`, error);
  }
}

function holdersIn(pem: string, signer: X509Certificate): X509Certificate[] {
  if (inspectCertificates(pem).every(({ isAuthority }) => isAuthority)) {
    throw refusal('an authority cannot be revoked. Replace it: see docs/guides/security.md#changing-the-authority');
  }
  const holders = certificatesIn(pem).filter(({ ca }) => !ca);
  const foreign = holders.find((one) => !one.verify(signer.publicKey));
  if (foreign === undefined) return holders;
  const name = foreign.subject?.replaceAll('\n', ', ') ?? 'a certificate';
  throw refusal(`${name} was issued by another authority. Revoke it with that one`);
}

/**
 * Signs a revocation list with the entries of `crl` and with `certs`, for the `crlFile` of `tlsFiles`.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` when the authority cannot sign, when a certificate or the list is unusable or from another
 * authority, or when the list would exceed 8 MiB.
 */
export function revokeCertificates({ authority, certs = [], crl }: RevokeOptions): RevokeResult {
  if (!Array.isArray(certs)) throw refusal('certs must be a list of certificates, as PEM');
  const issuer = issuerFrom(authority);
  const signer = new X509Certificate(authority.cert);
  const lists = presentLists(crl, signer);
  const holders = new Map(certs.flatMap((pem) => holdersIn(pem, signer)).map((one) => [one.serialNumber, one]));
  const isListed = (one: X509Certificate): boolean => lists.some((list) => list.revokes(one, signer));
  const added = [...holders.values()].filter((one) => !isListed(one));
  const now = timeOf(new Date());
  const entries = [
    ...lists.map((list) => list.entries),
    ...added.map(({ raw }) => encode(Tag.sequence, fieldsOfCertificate(raw).serial.bytes, now)),
  ];
  const next = signedList(issuer, signer, Buffer.concat(entries));
  try {
    checkFileSize(next.length);
  } catch (error) {
    throw refusal(`no node would read the new list: ${reasonOf(error)}. Replace the authority`, error);
  }
  const detailsOf = (all: X509Certificate[]) => all.flatMap((one) => inspectCertificates(one.toString()));
  return { crl: next, revoked: detailsOf(added), alreadyRevoked: detailsOf([...holders.values()].filter(isListed)) };
}
