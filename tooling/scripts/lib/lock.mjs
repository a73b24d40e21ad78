import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, realpathSync } from 'node:fs';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Runs `work` while no other process does so for this folder. The lock is a listening socket, which the system releases when
 * its process dies.
 * @template T
 * @param {string} folder
 * @param {() => Promise<T>} work
 * @param {() => void} [onWait] called once, if another process holds the lock
 * @returns {Promise<T>}
 */
export async function withLock(folder, work, onWait) {
  mkdirSync(folder, { recursive: true });
  const hash = createHash('sha256').update(realpathSync(folder)).digest();
  // Only Linux has named sockets without a file.
  const port = { host: '127.0.0.1', port: 10_000 + (hash.readUInt16BE() % 10_000) };
  const address = process.platform === 'linux' ? { path: `\0raft-${hash.toString('hex')}` } : port;
  const lock = createServer((socket) => socket.destroy());
  for (let attempt = 1; !lock.listening; attempt++) {
    await once(lock.listen({ ...address, exclusive: true }), 'listening').catch((error) => {
      if (error.code !== 'EADDRINUSE') throw error;
      if (attempt === 1) onWait?.();
      return sleep(200);
    });
  }
  return work().finally(() => lock.close());
}
