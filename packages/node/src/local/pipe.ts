/**
 * The named pipe of a directory's member on Windows. Every user can list pipes and create one under a free name, and
 * Node cannot set a pipe's access list. So each side proves that it can read the directory before anything else is
 * sent: the client sends its key, and the member responds with its own.
 *
 * The keys and the name are new for every listener. A program that takes the name after the member has ended learns
 * only a client key that is no longer valid.
 */
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { connect, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { clearTimeout, setImmediate, setTimeout } from 'node:timers';
import type { Dialed } from './socket.js';

const keyBytes = 32;
/**
 * The timeout of the key exchange. It bounds how long an unresponsive listener on a stale pipe name delays a takeover.
 */
const keyTimeoutMs = 3_000;

const keyFileOf = (folder: string): string => join(folder, 'pipe.key');

function pipeOf(folder: string, keys: Buffer): { path: string; clientKey: Buffer; memberKey: Buffer } {
  // The path is part of the name, so that a copy of the directory does not lead to the member of the original.
  const name = createHash('sha256').update(realpathSync.native(folder)).update(keys).digest('hex');
  return {
    path: `\\\\.\\pipe\\raft-${name}`,
    clientKey: keys.subarray(0, keyBytes),
    memberKey: keys.subarray(keyBytes),
  };
}

/** What the caller writes to the socket is held back until the listener has sent the member's key. */
export function connectToPipe(folder: string, timeoutMs = keyTimeoutMs): Dialed {
  const { path, clientKey, memberKey } = pipeOf(folder, readKeys(folder));
  const socket = connect(path);
  socket.write(clientKey);
  socket.cork();
  const established = receivesKey(socket, memberKey, timeoutMs);
  void established.then((isMember) => isMember && socket.uncork());
  return { socket, established };
}

/** `accept` gets only the connections that have sent the client key. */
export async function listenOnPipe(folder: string, server: Server, accept: (socket: Socket) => void): Promise<void> {
  const keys = randomBytes(2 * keyBytes);
  const { path, clientKey, memberKey } = pipeOf(folder, keys);
  server.on('connection', async (socket) => {
    if (!(await receivesKey(socket, clientKey, keyTimeoutMs))) return;
    socket.write(memberKey);
    accept(socket);
  });
  await once(server.listen({ path, exclusive: true }), 'listening');
  // The file is overwritten and never removed, because Windows cannot replace a file that a client is reading.
  writeFileSync(keyFileOf(folder), keys);
}

function readKeys(folder: string): Buffer {
  let keys: Buffer;
  try {
    keys = readFileSync(keyFileOf(folder));
  } catch (error) {
    const failure = error as NodeJS.ErrnoException;
    // Node reports the "access denied" of Windows as EPERM.
    throw failure.code === 'EPERM' ? Object.assign(failure, { code: 'EACCES' }) : failure;
  }
  if (keys.length !== 2 * keyBytes) throw new Error('is not running, or is still starting');
  return keys;
}

/** Destroys the socket unless `key`, and nothing more, arrives in time. */
function receivesKey(socket: Socket, key: Buffer, timeoutMs: number): Promise<boolean> {
  return new Promise((resolve) => {
    let received = Buffer.alloc(0);
    const fail = (why: string): void => void socket.destroy(new Error(why));
    const reject = (): void => fail('is not running: the program on its pipe does not have the key of the directory');
    const expire = (): void => {
      if (received.length < keyBytes) fail('does not respond. If its process is suspended, resume it');
    };
    // After a blocked event loop, timers run before sockets are read. `setImmediate` lets a key that arrived in time be
    // read first.
    const timer = setTimeout(() => setImmediate(expire), timeoutMs).unref();
    const finish = (hasKey: boolean): void => {
      clearTimeout(timer);
      socket.off('data', receive).off('end', reject);
      resolve(hasKey);
    };
    const receive = (chunk: Buffer): void => {
      received = Buffer.concat([received, chunk]);
      if (received.length < keyBytes) return;
      if (received.length === keyBytes && timingSafeEqual(received, key)) finish(true);
      else reject();
    };
    socket.on('data', receive).on('end', reject);
    // Every error is followed by `close`.
    socket.on('error', () => {}).on('close', () => finish(false));
  });
}
