// Sends 128 MiB through a follower to a leader that begins to read late, and prints the most bytes that the process held.
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { getRequestListener } from '@hono/node-server';
import { Hono } from 'hono';
import { requireLeader, toExpress, toHono } from '../../dist/index.js';

async function portOf(listener) {
  const server = createServer(listener);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server.address().port;
}

let held = 0;
function measure() {
  // The second collection waits for the first to free its buffers.
  globalThis.gc();
  globalThis.gc();
  held = Math.max(held, process.memoryUsage().arrayBuffers);
}

const leaderPort = await portOf(async (message) => {
  await sleep(300);
  measure();
  let received = 0;
  for await (const chunk of message) received += chunk.length;
  measure();
  process.stdout.write(JSON.stringify({ received, held }), () => process.exit());
});
const node = { nodeId: 'b', isLeader: false, leader: 'a', clusterInfo: () => ({ nodes: [{ id: 'a' }] }) };
const rule = requireLeader(node, { mode: 'forward', urlOf: () => `http://127.0.0.1:${leaderPort}` });
const isHono = process.argv[2] === 'hono';
const port = await portOf(isHono ? getRequestListener(new Hono().use(toHono(rule)).fetch) : toExpress(rule));
const chunks = new Array(128).fill(Buffer.alloc(2 ** 20));
Readable.from(chunks).pipe(request({ host: '127.0.0.1', port, method: 'POST' }));
