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
 * Sets the keys from `from` up to `to`, in a scattered order.
 * @param {MapClient} map
 * @param {{ from: number, to: number, bytes: number }} range
 */
export async function fillMap(map, { from, to, bytes }) {
  let next = from;
  const write = async () => {
    while (next < to) {
      const entries = Array.from({ length: Math.min(keysPerWrite, to - next) }, (_, at) => ({
        // The factor is prime to the modulus, so no key repeats.
        key: keyOf(((next + at) * 7_919) % 100_000_000),
        value: String(next + at).padEnd(bytes, 'v'),
      }));
      next += entries.length;
      const failed = (await map.setMany(entries, { timeoutMs: 120_000 })).find(({ status }) => status === 'rejected');
      if (failed?.status === 'rejected') throw failed.reason;
    }
  };
  await Promise.all(Array.from({ length: writesAtOnce }, write));
}
