import { expect, it } from 'vitest';
import { linesOf } from '../src/input.js';
import { textOf, textsOf } from '../src/text.js';

const text = '{"key":"Köln"}\n\n{"key":"😀\u010a"}';
const utf16 = (content: string) => Buffer.from(content, 'utf16le');

/** The lines of a file that arrives byte by byte. */
async function linesIn(bytes: Buffer) {
  const lines: string[] = [];
  const chunks = [...bytes].map((byte) => Uint8Array.of(byte));
  for await (const line of linesOf(textsOf(chunks, 'the file'), async () => {})) lines.push(line);
  return lines;
}

it.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a mark', Buffer.from(`\ufeff${text}`)],
  ["PowerShell's UTF-16", utf16(`\ufeff${text}`)],
  ['big-endian UTF-16', utf16(`\ufeff${text}`).swap16()],
])('reads %s, whole or in pieces', async (_, bytes) => {
  expect(textOf(bytes, 'the file')).toBe(text);
  expect(await linesIn(bytes)).toEqual(text.split('\n'));
});

it.each(['\r\n', '\r'])('splits lines at %j', async (end) => {
  expect(await linesIn(Buffer.from(text.replaceAll('\n', end)))).toEqual(text.split('\n'));
});

it.each([
  ['is not UTF-8', Buffer.from('Köln', 'latin1')],
  ['is not UTF-8', Buffer.from('aö').subarray(0, -1)],
  ['UTF-16 without a byte order mark', utf16('{}')],
])('rejects other bytes with "%s"', async (cause, bytes) => {
  expect(() => textOf(bytes, 'the file')).toThrow(cause);
  await expect(linesIn(bytes)).rejects.toThrow(cause);
});
