/** What 1,000 clients of `GET /events` cost a node that writes, as a ratio to the same node without them. */
import { once } from 'node:events';
import { get } from 'node:http';
import { WorkerProcess } from '../../bench/lib/worker-process.mjs';

const clients = 1_000;
const windowMs = 4_000;
const maxCpuRatio = 2;

/** @param {string} url @returns {Promise<import('node:http').IncomingMessage>} */
async function subscribe(url) {
  const [response] = await once(get(`${url}/events`, { agent: false }), 'response');
  if (response.statusCode !== 200) throw new Error(`GET /events gave ${response.statusCode}`);
  return response;
}

export async function run() {
  /** @type {WorkerProcess<import('../events/cluster.mjs').ClusterMethods>} */
  const cluster = new WorkerProcess('the cluster', new URL('../events/cluster.mjs', import.meta.url));
  const streams = [];
  try {
    const url = await cluster.call('start');
    await cluster.call('write', windowMs);
    const alone = await cluster.call('write', windowMs);
    while (streams.length < clients) streams.push(await subscribe(url));
    const notReading = await cluster.call('write', windowMs);
    const served = new Set();
    for (const stream of streams) stream.on('data', (chunk) => chunk.includes('event: ') && served.add(stream));
    const reading = await cluster.call('write', 3 * windowMs);
    const loaded = [notReading, reading];
    const cpuRatio = Math.max(...loaded.map((one) => one.cpuMicrosPerWrite / alone.cpuMicrosPerWrite));
    const passed = cpuRatio <= maxCpuRatio && served.size === clients && loaded.every((one) => one.elections === 0);
    return { passed, alone, notReading, reading, cpuRatio, served: served.size };
  } finally {
    for (const stream of streams) stream.destroy();
    await cluster.kill();
  }
}
