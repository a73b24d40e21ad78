import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { textOf } from './recorded-frame.mjs';
import { goldenNode } from './stores.mjs';

/** @typedef {import('./checkout.mjs').Loader} Loader */

/**
 * The client protocol as a release speaks it.
 * @typedef {object} ClientFrames
 * @property {string} protocol
 * @property {string[]} values  `sampleValues`, encoded.
 * @property {{ from: 'client' | 'node', text: string }[]} frames  Of one connection, in order.
 * @property {unknown[]} outcomes  What `converse` returned.
 */

/** @type {import('@raft/core').Codec<unknown>} */
const codec = {
  encode: (value) => Buffer.from(String(value)),
  decode: (bytes) => BigInt(Buffer.from(bytes).toString()),
  encodesAnyValue: true,
};

/** Every form of a value in a message. @type {{ value: unknown, codec?: typeof codec }[]} */
export const sampleValues = [
  { value: undefined },
  { value: null },
  { value: { text: 'größe ✓', list: [1.5, true] } },
  { value: Buffer.of(0, 255, 10) },
  { value: 2n ** 70n, codec },
];

/**
 * A node with its admin API. Releases write different entries at the start, so its log is filled up to a fixed index.
 * @param {Loader} load
 */
export async function servingNode(load) {
  const { memoryStorage } = await load('core/index');
  const { KvClient } = await load('kv/index');
  const { adminServer } = await load('admin-http/index');
  const node = await goldenNode(load, memoryStorage());
  await node.start();
  await new KvClient(node).txn({ then: [] });
  while (node.stats().lastLogIndex < 20) await node.barrier();
  const server = adminServer(node, { port: 0 });
  await server.start();
  return { node, server };
}

/**
 * Calls that make a client send every message but the ping. Returns their outcomes.
 * @param {import('@raft/client').RemoteNode} remote
 */
export async function converse(remote) {
  const changes = remote.watch({ prefix: 'a' }, { progressIntervalMs: 5_000 });
  const fields = { forward: false, requestId: 'request-1', trace: `00-${'a1'.repeat(16)}-${'b2'.repeat(8)}-01` };
  /** @type {unknown[]} */
  const outcomes = [await remote.apply({ type: 'set', key: 'a', value: 0 }, fields), (await changes.next()).value];
  // Enough batches for the client to return credit.
  for (let value = 1; value <= 9; value++) {
    const batch = changes.next();
    outcomes.push(await remote.apply({ type: 'set', key: 'a', value }), (await batch).value);
  }
  await changes.return(undefined);
  outcomes.push(await remote.read({ type: 'get', key: 'a' }));
  outcomes.push(await remote.read({ type: 'count' }, { consistency: 'bounded', maxStalenessMs: 60_000, minIndex: 21 }));
  outcomes.push(await remote.apply({ type: 'unknown' }).catch(({ code }) => code));
  return outcomes;
}

/**
 * Records a connection between a checkout's client and its node.
 * @param {string} checkout
 * @param {Loader} load
 * @returns {Promise<ClientFrames>}
 */
export async function writeClientFrames(checkout, load) {
  const { clientProtocol, encodeValue } = await load('base/client-protocol');
  const { connect } = await load('client/index');
  /** @type {ClientFrames['frames']} */
  const frames = [];
  // Both sides use this class. Only a client's socket has a URL.
  const { prototype } = createRequire(join(checkout, 'packages/client/package.json'))('ws');
  const { send } = prototype;
  prototype.send = function (/** @type {unknown[]} */ ...args) {
    frames.push({
      from: this.url === undefined ? 'node' : 'client',
      text: textOf(/** @type {string | Uint8Array} */ (args[0])),
    });
    return send.apply(this, args);
  };
  const { node, server } = await servingNode(load);
  try {
    const remote = await connect({ endpoints: server.url });
    const outcomes = await converse(remote);
    while (!frames.at(-2)?.text.includes('"ping"')) await sleep(20);
    await server.stop();
    await remote.close();
    const values = sampleValues.map(({ value, codec }) => encodeValue('value', value, codec));
    return { protocol: clientProtocol, values, frames, outcomes };
  } finally {
    prototype.send = send;
    await server.stop();
    await node.stop();
  }
}
