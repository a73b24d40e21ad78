import { isUtf8 } from 'node:buffer';
import { createReadStream } from 'node:fs';
import { limitError, limits, TextError } from './limits.js';

export interface FileText {
  readonly text: string;
  /** Some bytes were not UTF-8, and became U+FFFD. */
  readonly isLossy: boolean;
}

/** Reads a UTF-8 or UTF-16 file, and never more than the limit. Rejects with a `TextError`; null if it does not exist. */
export async function readText(file: string): Promise<FileText | null> {
  const chunks: Buffer[] = [];
  try {
    // `end` is inclusive, so a larger file yields one byte too many. The size of a pipe is not known in advance.
    for await (const chunk of createReadStream(file, { end: limits.bytes })) chunks.push(chunk);
  } catch (error) {
    const { code = 'unknown error' } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return null;
    if (code === 'EISDIR') throw new TextError('is a directory', 'be a regular file');
    throw new TextError(`cannot be read (${code})`, 'be readable by this user');
  }
  const bytes = Buffer.concat(chunks);
  if (bytes.length > limits.bytes) throw limitError('bytes', null);
  return decoded(bytes);
}

function decoded(bytes: Buffer): FileText {
  const [first, second] = bytes;
  // Without a byte order mark, the zero byte of the first ASCII character shows UTF-16 (YAML 1.2, §5.2).
  const isBigEndian = (first === 0xfe && second === 0xff) || first === 0;
  const isUtf16 = isBigEndian || (first === 0xff && second === 0xfe) || second === 0;
  const notText = new TextError('is not text', 'be saved as UTF-8');
  if (isUtf16 && bytes.length % 2 === 1) throw notText;
  const text = isUtf16 ? (isBigEndian ? bytes.swap16() : bytes).toString('utf16le') : bytes.toString();
  if (text.includes('\0')) throw notText;
  return { text, isLossy: !isUtf16 && !isUtf8(bytes) };
}
