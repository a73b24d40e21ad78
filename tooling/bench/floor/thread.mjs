/** The thread of a member that only sends, writes and syncs. A follower listens on `port`, and the leader connects to `ports`. */
import { once } from 'node:events';
import { fdatasyncSync, openSync, writeSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { parentPort, workerData } from 'node:worker_threads';

/** @typedef {{ folder: string, port?: number, ports?: number[] }} ThreadPlan */

const { folder, port, ports } = /** @type {ThreadPlan} */ (workerData);
const application = /** @type {import('node:worker_threads').MessagePort} */ (parentPort);

// The file is written once beforehand, so that a sync has no change of its size to record.
const fileBytes = 4 * 1024 * 1024;
const file = openSync(join(folder, 'log'), 'w');
let position = 0;
store(Buffer.alloc(fileBytes));

/** @param {Uint8Array} bytes */
function store(bytes) {
  if (position + bytes.length > fileBytes) position = 0;
  position += writeSync(file, bytes, 0, bytes.length, position);
  fdatasyncSync(file);
}

/** Acknowledges the bytes that it has stored by sending them back. */
async function follow() {
  const server = createServer({ noDelay: true }, (leader) => {
    leader.on('error', () => leader.destroy());
    leader.on('data', (/** @type {Buffer} */ bytes) => {
      store(bytes);
      leader.write(bytes);
    });
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
}

/** Takes one write at a time, and reports it once the first follower has it too. @param {number[]} followerPorts */
async function lead(followerPorts) {
  let [sentBytes, committedBytes] = [0, 0];
  const followers = followerPorts.map((port) => connect({ port, host: '127.0.0.1', noDelay: true }));
  for (const follower of followers) {
    follower.on('error', () => follower.destroy());
    follower.on('data', () => {
      if (follower.bytesRead < sentBytes || committedBytes === sentBytes) return;
      committedBytes = sentBytes;
      application.postMessage('committed');
    });
  }
  await Promise.all(followers.map((follower) => once(follower, 'connect')));
  application.on('message', (/** @type {Uint8Array} */ bytes) => {
    sentBytes += bytes.length;
    for (const follower of followers) follower.write(bytes);
    store(bytes);
  });
}

await (ports === undefined ? follow() : lead(ports));
application.postMessage('started');
