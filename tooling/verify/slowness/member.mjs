// A member of the drill: a service with default settings, whose disk, link and load the parent controls.
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { memoryStorage } from '@raft/core';
import { joinCluster } from '@raft/node';
import { serve } from '../../processes/serve.mjs';

/** @type {import('@raft/node').JoinedCluster & import('@raft/node').WithMachines<{ shop: URL }>} */
let cluster;
const disk = { delayMs: 0, syncs: 0, every: 1 };
let linkDelayMs = 0;

/** A store on which one in `disk.every` of the next `disk.syncs` synced writes is slow. */
function slowStorage() {
  const storage = memoryStorage();
  const [set, batch] = [storage.set.bind(storage), storage.batch.bind(storage)];
  /** @param {{ sync?: boolean } | undefined} options */
  const sync = async (options) => {
    if (options?.sync !== false && disk.syncs-- > 0 && disk.syncs % disk.every === 0) await sleep(disk.delayMs);
  };
  storage.set = (key, value, options) => set(key, value, options).then(() => sync(options));
  storage.batch = (operations, options) => batch(operations, options).then(() => sync(options));
  return storage;
}

/** @param {import('node:net').Socket} from @param {import('node:net').Socket} to */
function carry(from, to) {
  from.on('data', (bytes) => setTimeout(() => to.write(bytes), linkDelayMs));
  from.on('error', () => {}).on('close', () => to.destroy());
}

/** @param {number} port @param {number} target */
function relay(port, target) {
  createServer({ noDelay: true }, (near) => {
    const far = connect({ host: '127.0.0.1', port: target, noDelay: true });
    carry(near, far);
    carry(far, near);
  }).listen(port, '127.0.0.1');
}

/** Until the process ends. @param {() => Promise<unknown>} call @param {number} pauseMs */
async function repeat(call, pauseMs) {
  for (;;) await Promise.allSettled([call(), sleep(pauseMs)]);
}

/** @param {number} ms */
const block = (ms) => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

export const methods = {
  /** @param {import('../../processes/cluster.mjs').MemberPlan & { staged?: 'disk' | 'link' }} plan */
  async start({ id, peers, folder, port, adminPort, etcdPort: sparePort, staged }) {
    process.env.DRILL_MEMBER = id;
    if (staged === 'link') relay(port, sparePort);
    cluster = await joinCluster({
      id,
      peers: peers.map((peer) => `${peer.id}=${peer.address}:${peer.port}`),
      dir: folder,
      adminPort,
      machines: { shop: new URL('shop.mjs', import.meta.url) },
      ...(staged === 'disk' && { thread: false, storage: slowStorage() }),
      ...(staged === 'link' && { config: { bind_port: sparePort } }),
    });
  },
  isLeader: () => cluster.isLeader,
  stop: () => cluster.stop(),
  write: () => void repeat(() => cluster.kv.set('key', Date.now()), 100),
  /** @param {number} delayMs @param {number} syncs */
  slowDisk: (delayMs, syncs, every = 1) => void Object.assign(disk, { delayMs, syncs, every }),
  block,
  /** @param {number} ms */
  blockRepeatedly: (ms) => void repeat(() => sleep(2).then(() => block(ms)), 0),
  /** @param {number} delayMs */
  slowLink(delayMs) {
    linkDelayMs = delayMs;
  },
  slowCommands: () => void repeat(() => cluster.machines.shop.apply({ type: 'reprice' }), 400),
  slowQueries: () => void repeat(() => cluster.machines.shop.read({ type: 'revenue' }), 400),
  async failSnapshots() {
    await cluster.machines.shop.apply({ type: 'spoil', on: process.env.DRILL_MEMBER });
    await cluster.snapshot().catch(() => {});
  },
  /** Offers up to 100,000 writes a second, without waiting for results. */
  flood() {
    const value = 'x'.repeat(1_000);
    setInterval(() => {
      for (let i = 0; i < 2_000; i++) cluster.kv.set(`flood/${i}`, value).catch(() => {});
    }, 20);
  },
  /** @param {number} mebibytes */
  async fill(mebibytes) {
    for (let i = 0; i < 4 * mebibytes; i++) await cluster.kv.set(`large/${i}`, 'x'.repeat(256 * 1024));
  },
  snapshot: () => cluster.snapshot(),
};

serve(methods);
