import { createReadStream } from 'node:fs';
import { limitError, limits, TextError } from './limits.js';

/**
 * Reads a file in UTF-8, or in the encoding of its byte order mark, and never more than the limit. Rejects with a
 * `TextError`; null if the file does not exist.
 */
export async function readText(file: string, mustBeText = 'be saved as UTF-8'): Promise<string | null> {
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
  // Loaded here, so that a node that is configured in code does without it.
  const { getBOMEncoding } = await import('@exodus/bytes/encoding-lite.js');
  let text: string;
  try {
    text = new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes);
  } catch {
    throw new TextError('is not UTF-8', mustBeText);
  }
  if (text.includes('\0')) {
    throw new TextError('is binary, or UTF-16 without a byte order mark', mustBeText);
  }
  return text;
}
