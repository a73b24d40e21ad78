import { type JsonValue, jsonEqual } from './json.js';
import type { WireEntry, WireValue } from './protocol.js';
import { bytesMark, type KvRecord } from './store/record.js';

/** The stored form of a value. */
export function textOf({ value, encoding }: WireValue): string {
  return encoding === undefined ? JSON.stringify(value) : `${bytesMark}${value as string}`;
}

export function decodeText(text: string): WireValue {
  if (text.startsWith(bytesMark)) return { value: text.slice(bytesMark.length), encoding: 'base64' };
  return { value: JSON.parse(text) as JsonValue };
}

export function hasValue(record: KvRecord | undefined, expected: WireValue): boolean {
  if (record === undefined) return false;
  const { value, encoding } = decodeText(record.text);
  return encoding === expected.encoding && jsonEqual(value, expected.value);
}

export function entryOf(key: string, record: KvRecord): WireEntry;
export function entryOf(key: string, record: KvRecord | undefined): WireEntry | null;
export function entryOf(key: string, record: KvRecord | undefined): WireEntry | null {
  if (record === undefined) return null;
  const { version, lease } = record;
  const { value, encoding } = decodeText(record.text);
  if (encoding === undefined && lease === '') return { key, value, version };
  return { key, value, version, ...(encoding && { encoding }), ...(lease !== '' && { lease }) };
}
