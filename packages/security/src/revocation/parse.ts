import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { pemTextOf } from '../certificates/pem.js';
import { type Der, elementAt, Tag } from './der.js';
import { RevocationList } from './list.js';

/** A file is parsed without a pause, which must stay well below an election timeout. */
const maxFileBytes = 8 * 1024 * 1024;
const maxLists = 100;

const marker = /-----(BEGIN|END) ([A-Z0-9 ]+)-----/g;
// biome-ignore lint/suspicious/noControlCharactersInRegex: these tell DER from text.
const binary = /[\0-\x08]/;
/** A sequence, in base64 without PEM's markers, as cfssl prints it. */
const bareBase64 = /^[ \t]*M[A-Za-z0-9+/]{59}/m;
const blanks = new Set(Buffer.from(' \t\r\n'));

export function checkFileSize(bytes: number): void {
  if (bytes > maxFileBytes) throw new Error(`it is larger than the limit of ${maxFileBytes / 1024 / 1024} MiB`);
}

function* elementsIn(data: Buffer): Generator<Der> {
  for (let at = 0; at < data.length;) {
    if (blanks.has(data.readUInt8(at))) {
      at++;
      continue;
    }
    if (data[at] !== Tag.sequence) throw new Error('it is corrupt');
    const element = elementAt(data, at);
    yield element;
    at += element.bytes.length;
  }
}

function* elementsInBase64(text: string): Generator<Der> {
  const base64 = text.replace(/\s+|\\[rn]/g, '');
  if (base64 === '' || /[^A-Za-z0-9+/=]/.test(base64)) throw new Error('its base64 is corrupt');
  // Node stops decoding at padding, where the next list may begin.
  for (const [part] of base64.matchAll(/[^=]+/g)) yield* elementsIn(Buffer.from(part, 'base64'));
}

/** What stands before, between or after PEM blocks. Only plain text is skipped, so that no list is dropped. */
function elementsOutsidePem(part: string): Iterable<Der> {
  const text = part.replace(/^\s*\xef\xbb\xbf/, '');
  if (binary.test(text)) return elementsIn(Buffer.from(text, 'latin1'));
  if (bareBase64.test(text)) return elementsInBase64(text);
  if (/-----(?:BEGIN|END)/.test(text)) throw new Error('it is cut off');
  return [];
}

/** `pemBlocks` skips an incomplete block, and is too slow for megabytes. */
function* elementsOfFile(bytes: Buffer): Generator<Der> {
  // Latin-1 keeps the bytes of DER, which may stand beside PEM.
  const text = getBOMEncoding(bytes) === null ? bytes.toString('latin1') : pemTextOf(bytes);
  let at = 0;
  let openLabel: string | undefined;
  for (const { 0: whole, 1: side, 2: label, index } of text.matchAll(marker)) {
    const before = text.slice(at, index);
    if (side === 'BEGIN' ? openLabel !== undefined : openLabel !== label) throw new Error('it is cut off');
    if (side === 'BEGIN') yield* elementsOutsidePem(before);
    else if (label === 'X509 CRL') yield* elementsInBase64(before);
    // Other servers take the authority and its list from one file.
    else if (!label?.endsWith('CERTIFICATE')) throw new Error(`it holds a block of type ${label}`);
    openLabel = side === 'BEGIN' ? label : undefined;
    at = index + whole.length;
  }
  if (openLabel !== undefined) throw new Error('it is cut off');
  yield* elementsOutsidePem(text.slice(at));
}

/** The lists of a file, each as PEM, DER or bare base64. Throws unless there is one, and all are complete. */
export function parseLists(bytes: Buffer): RevocationList[] {
  checkFileSize(bytes.length);
  const lists: RevocationList[] = [];
  for (const element of elementsOfFile(bytes)) {
    if (lists.length === maxLists) throw new Error(`it holds more than the limit of ${maxLists} lists`);
    lists.push(new RevocationList(element));
  }
  if (lists.length === 0) {
    throw new Error(bytes.length === 0 ? 'it is empty' : 'it holds no list as PEM, DER or base64');
  }
  return lists;
}
