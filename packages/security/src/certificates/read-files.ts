import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { configError, reasonOf } from '../errors.js';
import { checkIsPath } from './inline-key.js';
import { certificateBlocks, pemBlocks, pemTextOf } from './pem.js';

/** The first byte of DER: the tag of an ASN.1 sequence. */
const derSequence = 0x30;

const convert = (path: string): string =>
  `Convert PKCS#12 with: openssl pkcs12 -nodes -in ${path}; PKCS#7 with: openssl pkcs7 -print_certs -in ${path}`;

/** The certificates in a PEM or DER file, as PEM blocks. Throws if there is none, or one is corrupt. */
export function certificatesOfFile(bytes: Buffer, path: string): string[] {
  const text = pemTextOf(bytes);
  const blocks = certificateBlocks(text);
  for (const [i, block] of blocks.entries()) {
    try {
      new X509Certificate(block);
    } catch (cause) {
      throw new Error(`certificate ${i + 1} in ${path} is corrupt (${reasonOf(cause)}). Copy it again`, { cause });
    }
  }
  if (blocks.length > 0) return blocks;
  try {
    return [new X509Certificate(bytes).toString()];
  } catch (cause) {
    throw new Error(`${path} contains no certificate${otherContent(text, bytes, path)}`, { cause });
  }
}

/** The private key in a PEM or DER file: PKCS#8, PKCS#1 or SEC1, encrypted or not. */
export function keyOfFile(bytes: Buffer, path: string, passphrase: string | undefined): KeyObject {
  const text = pemTextOf(bytes);
  const [pem] = pemBlocks(text, /^(?!OPENSSH).*PRIVATE KEY$/);
  const inputs =
    pem === undefined
      ? (['pkcs8', 'pkcs1', 'sec1'] as const).map((type) => ({ key: bytes, format: 'der' as const, type }))
      : [{ key: pem }];
  let isEncrypted = pem?.includes('ENCRYPTED') ?? false;
  for (const input of inputs) {
    // Without a passphrase, Node reports whether a key needs one.
    for (const secret of passphrase === undefined ? [{}] : [{}, { passphrase }]) {
      try {
        return createPrivateKey({ ...input, ...secret });
      } catch (error) {
        isEncrypted ||= (error as NodeJS.ErrnoException).code === 'ERR_MISSING_PASSPHRASE';
      }
    }
  }
  if (isEncrypted && passphrase !== undefined) throw new Error(`the passphrase does not decrypt the key in ${path}`);
  if (isEncrypted) {
    throw new Error(`the key in ${path} is encrypted. Set keyPassphrase, or decrypt it with: openssl pkey -in ${path}`);
  }
  if (pem !== undefined) throw new Error(`the key in ${path} is corrupt. Copy it again`);
  throw new Error(`${path} contains no private key${otherContent(text, bytes, path)}`);
}

/** Says what a file holds instead of the expected content. */
function otherContent(text: string, bytes: Buffer, path: string): string {
  const label = /-----BEGIN ([A-Z0-9 ]+)-----/.exec(text)?.[1];
  if (text.trim() === '') return ': it is empty';
  if (label === 'PKCS7' || (label === undefined && bytes[0] === derSequence)) return `. ${convert(path)}`;
  if (label === undefined)
    return '; it must be PEM or DER. Save PEM as UTF-8, and decode the base64 of a Kubernetes Secret first';
  if (!text.includes(`-----END ${label}-----`)) return `: its ${label} block has no END line. Copy it again`;
  return `, but a block of type ${label}. Check the path`;
}

/**
 * Reads the certificates in a PEM or DER file, and returns them as PEM. Other content, such as a key, is left out.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` when the file cannot be read, or holds no certificate or a corrupt one.
 */
export async function readCertificateFile(path: string): Promise<string> {
  try {
    checkIsPath('the name of a certificate file', path);
    return certificatesOfFile(await readFile(path), path).join('');
  } catch (error) {
    throw configError('certificate', [reasonOf(error)], error);
  }
}
