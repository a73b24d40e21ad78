/*
 * A value is stored as one string, which is immutable, and so can be shared by the tree, the history, answers and
 * events. It is JSON text, or `rawMark` and one character per byte. JSON cannot carry the second form, so commands,
 * results and older snapshots have the *portable* form instead: `base64Mark` and base64.
 */

export const rawMark = '\0';
export const base64Mark = '#';

export const isBytes = (stored: string): boolean => stored.charCodeAt(0) === 0;

export const storedBytes = (bytes: Buffer): string => rawMark + bytes.toString('latin1');

/** Caches the last conversion, because validation, storage, hashing and watchers convert the same value in a row. */
let last = { stored: rawMark, base64: '' };

/** Converts base64 to the stored form. Undefined unless the base64 is canonical. */
export function storedOfBase64(base64: string): string | undefined {
  if (base64 === last.base64) return last.stored;
  const bytes = Buffer.from(base64, 'base64');
  if (bytes.toString('base64') !== base64) return undefined;
  last = { stored: storedBytes(bytes), base64 };
  return last.stored;
}

export function storedOf(portable: string): string {
  if (!portable.startsWith(base64Mark)) return portable;
  const base64 = portable.slice(1);
  return base64 === last.base64 ? last.stored : storedBytes(Buffer.from(base64, 'base64'));
}

export function base64Of(stored: string): string {
  if (stored !== last.stored) last = { stored, base64: Buffer.from(stored.slice(1), 'latin1').toString('base64') };
  return last.base64;
}

export function portableOf(stored: string): string {
  return isBytes(stored) ? base64Mark + base64Of(stored) : stored;
}

export function portableLength(stored: string): number {
  return isBytes(stored) ? 1 + 4 * Math.ceil((stored.length - 1) / 3) : stored.length;
}

/** One character per byte of the value, so that such strings compare as the bytes do. */
export function byteStringOf(stored: string): string {
  if (isBytes(stored)) return stored.slice(1);
  return Buffer.byteLength(stored) === stored.length ? stored : Buffer.from(stored).toString('latin1');
}

/**
 * The bytes of a text in memory or in a snapshot, whichever is more: V8 may need two for each character unless all are
 * ASCII.
 */
export function sizeOfText(text: string): number {
  const bytes = Buffer.byteLength(text);
  return bytes === text.length ? bytes : Math.max(bytes, 2 * text.length);
}

export const sizeOfValue = (stored: string): number => (isBytes(stored) ? stored.length - 1 : sizeOfText(stored));
