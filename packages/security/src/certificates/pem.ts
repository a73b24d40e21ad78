import { X509Certificate } from 'node:crypto';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/** Other bytes do not fail: the file may be DER, and the text between PEM blocks may have any encoding. */
export const pemTextOf = (bytes: Buffer): string => new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8').decode(bytes);

/**
 * The blocks whose label matches, in order and in canonical form. Text between blocks, indentation and the kind of line
 * ends do not matter.
 */
export function pemBlocks(text: string, label: RegExp): string[] {
  const blocks = [...text.matchAll(/-----BEGIN ([A-Z0-9 ]+)-----((?:(?!-----)[\s\S])*)-----END \1-----/g)];
  return blocks.flatMap(([, name = '', content = '']) => {
    if (!label.test(name)) return [];
    const lines = content.split(/\r|\n|\\[rn]/).map((line) => line.trim());
    // Only an encrypted key of the traditional format has headers.
    const headers = lines.filter((line) => line.includes(':'));
    const base64 = lines
      .filter((line) => !line.includes(':'))
      .join('')
      .replace(/\s/g, '');
    const body = [...(headers.length > 0 ? [...headers, ''] : []), ...(base64.match(/.{1,64}/g) ?? [])];
    return [`-----BEGIN ${name}-----\n${body.join('\n')}\n-----END ${name}-----\n`];
  });
}

/** The certificates of a PEM text, as PEM blocks. */
export const certificateBlocks = (text: string): string[] => pemBlocks(text, /^(X509 |TRUSTED )?CERTIFICATE$/);

/** Every certificate in a PEM text, in order. Throws OpenSSL's error for a corrupt one. */
export const certificatesIn = (pem: string): X509Certificate[] =>
  certificateBlocks(pem).map((block) => new X509Certificate(block));
