/** Values in the form in which the map stores them, so that nothing is changed on the way in or out. */
import type { JsonValue } from '@raft/kv';
import type { WireValue } from '@raft/kv/etcd';

export const ofBytes = (bytes: Buffer): WireValue => ({ value: bytes.toString('base64'), encoding: 'base64' });

/** JSON stays text only if parsing would change it, so that an export shows other values as plain JSON. */
export function ofJson(text: string): WireValue {
  const value = JSON.parse(text) as JsonValue;
  return JSON.stringify(value) === text ? { value } : { value: text, encoding: 'json' };
}

/** As a program reads it, except that bytes stay in base64. */
export function parsed<T extends WireValue>(holder: T): T {
  if (holder.encoding !== 'json') return holder;
  const { encoding: _, ...rest } = holder;
  return { ...rest, value: JSON.parse(holder.value as string) as JsonValue } as T;
}

/** A string without quotes, so that a shell can use it; other JSON as it was written; bytes in base64. */
export function textOf(holder: WireValue): string {
  const { value } = parsed(holder);
  if (typeof value === 'string') return value;
  return holder.encoding === 'json' ? (holder.value as string) : JSON.stringify(value);
}

export const bytesOf = (holder: WireValue): Buffer =>
  Buffer.from(textOf(holder), holder.encoding === 'base64' ? 'base64' : 'utf8');
