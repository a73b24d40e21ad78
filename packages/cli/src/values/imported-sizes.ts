/** What an import says about keys and values that are too large. */

import { invalidArgument } from '@raft/base/helpers';
import { maxKeyBytes } from '@raft/kv';
import { keys, type MapUse } from '../map.js';
import type { Terminal } from '../output/terminal.js';
import type { Pair } from './pair.js';
import { SizeLimit } from './size-limit.js';

const isLongKey = (key: string): boolean => Buffer.byteLength(key) > maxKeyBytes;

/** Only etcd's protocol can write such a key. */
export const isEtcdKey = (key: string): boolean => /\p{Surrogate}/u.test(key) || isLongKey(key);

/** A key for a message, cut short if it is long. */
export const quotedKey = (key: string): string => `'${key.length > 80 ? `${key.slice(0, 80)}…` : key}'`;

/** Long keys are imported, because an export or etcd may have them for clients of etcd's protocol. */
export function warnOfLongKeys(io: Terminal, count: number, first: string): void {
  const what = `the import has ${keys(count)} of more than ${maxKeyBytes} bytes, such as ${quotedKey(first)}`;
  const effect = "Only etcd's protocol can read or write such a key by its name, and no setting raises that limit";
  io.noteLine(`warning: ${what}. ${effect}. To delete such a key, use raft kv del PREFIX --prefix`);
}

/** Finds before the first write what would end an import halfway. */
export async function checkSizes({ kv, invocation }: MapUse, pairs: readonly Pair[]): Promise<void> {
  const limit = new SizeLimit(invocation);
  for (const { key, value, encoding } of pairs) {
    // etcd's protocol has other limits.
    if (isEtcdKey(key)) continue;
    if (isLongKey(kv.prefix + key)) {
      const what = `with its namespace, the key ${quotedKey(key)} has more than ${maxKeyBytes} bytes`;
      throw invalidArgument(
        `nothing was sent: ${what}. No setting raises that limit: shorten the key or the namespace`,
      );
    }
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    await limit.check(
      `the value of ${quotedKey(key)}`,
      Buffer.byteLength(text, encoding === 'base64' ? encoding : 'utf8'),
    );
  }
  const long = pairs.filter(({ key }) => isLongKey(key));
  if (long.length > 0) warnOfLongKeys(invocation.io, long.length, long[0]!.key);
}
