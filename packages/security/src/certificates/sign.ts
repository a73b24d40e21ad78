import { generateKeyPair, sign } from 'node:crypto';
import { promisify } from 'node:util';
import forge from 'node-forge';
import type { CertificateAndKey } from './certificate-and-key.js';
import type { Issuer } from './issuer.js';
import type { Validity } from './validity.js';

/** The content of a certificate, except for its key and signature. */
export interface CertificateContent extends Validity {
  readonly subject: forge.pki.CertificateField[];
  readonly extensions: readonly object[];
}

const newKeyPair = promisify(generateKeyPair);

/** Random and positive, so unique without a counter. */
function newSerialNumber(): string {
  const bytes = forge.random.getBytesSync(16);
  return forge.util.bytesToHex(String.fromCharCode((bytes.charCodeAt(0) & 0x3f) | 0x40) + bytes.slice(1));
}

/** Signs with OpenSSL in a worker thread: forge's own RSA would block the event loop for hundreds of milliseconds. */
async function signWith(
  key: string,
  certificate: forge.pki.Certificate,
  issuerName?: forge.asn1.Asn1,
): Promise<string> {
  // Signing with a dummy key makes forge set the algorithm and build the bytes to sign.
  const dummyKey = { sign: () => '' } as unknown as forge.pki.rsa.PrivateKey;
  certificate.sign(dummyKey, forge.md.sha256.create());
  // The issuer follows the version, the serial number and the algorithm (RFC 5280, §4.1).
  if (issuerName !== undefined) (certificate.tbsCertificate.value as forge.asn1.Asn1[])[3] = issuerName;
  const content = Buffer.from(forge.asn1.toDer(certificate.tbsCertificate).getBytes(), 'latin1');
  const signature = await promisify(sign)('sha256', content, key);
  certificate.signature = signature.toString('latin1');
  return forge.pki.certificateToPem(certificate).replaceAll('\r\n', '\n');
}

/** Generates a key pair and its certificate, which is self-signed without an issuer. */
export async function makeCertificate(
  content: CertificateContent,
  keyBits: number,
  issuer?: Pick<Issuer, 'name' | 'key'>,
): Promise<CertificateAndKey> {
  const { publicKey, privateKey } = await newKeyPair('rsa', {
    modulusLength: keyBits,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
  const certificate = forge.pki.createCertificate();
  certificate.publicKey = forge.pki.publicKeyFromPem(publicKey);
  certificate.serialNumber = newSerialNumber();
  certificate.validity.notBefore = content.notBefore;
  certificate.validity.notAfter = content.notAfter;
  certificate.setSubject(content.subject);
  certificate.setIssuer(content.subject);
  certificate.setExtensions([...content.extensions]);
  return { cert: await signWith(issuer?.key ?? privateKey, certificate, issuer?.name), key: privateKey };
}
