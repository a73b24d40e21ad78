/**
 * The load on `@raft/kv`.
 * @typedef {import('@raft/kv').KvClient<string>} MapClient
 */

/** The keys that clients write in turn. */
const hotKeys = 10_000;

const keysPerWrite = 1_000;
const writesAtOnce = 4;

/** @param {number} number */
const keyOf = (number) => `key/${String(number).padStart(8, '0')}`;

/**
 * Returns a function that sets one key after the other to a string of `bytes`.
 * @param {MapClient} map
 * @param {number} bytes
 */
export function mapWriter(map, bytes) {
  const value = 'v'.repeat(bytes);
  let turn = 0;
  return () => map.set(keyOf(turn++ % hotKeys), value);
}

/**
 * Sets the keys from `from` up to `to`. Transactions and ascending keys make that several times faster than single writes.
 * @param {MapClient} map
 * @param {{ from: number, to: number, bytes: number }} range
 */
export async function fillMap(map, { from, to, bytes }) {
  let next = from;
  const write = async () => {
    while (next < to) {
      const steps = Array.from({ length: Math.min(keysPerWrite, to - next) }, (_, at) => ({
        type: /** @type {const} */ ('set'),
        key: keyOf(next + at),
        value: String(next + at).padEnd(bytes, 'v'),
      }));
      next += steps.length;
      await map.txn({ then: steps }, { timeoutMs: 120_000 });
    }
  };
  await Promise.all(Array.from({ length: writesAtOnce }, write));
}
