/** Where the member of a directory listens for the other processes that share it. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { connect, type Server, Socket } from 'node:net';
import { join } from 'node:path';
import { otherOwnerAdvice } from '@raft/base/internal';
import { connectToPipe, listenOnPipe } from './pipe.js';
import { shortName } from './short-name.js';
import type { Dialed } from './socket.js';

const socketName = 'member.sock';

/** Only its owner can enter this directory, so nobody else can ever reach the socket. For Windows, see pipe.ts. */
const folderOf = (dir: string): string => join(dir, 'local');

/**
 * Connects to the directory's member, and reports any failure as an error of the socket. `keyTimeoutMs` overrides the
 * timeout of the key exchange on Windows, for a caller that does not retry.
 */
export function connectTo(dir: string, keyTimeoutMs?: number): Dialed {
  try {
    if (process.platform === 'win32') return connectToPipe(folderOf(dir), keyTimeoutMs);
    // The short name can be disposed on return, because `connect` makes its system call synchronously.
    using folder = shortName(folderOf(dir));
    const socket = connect(join(folder.path, socketName));
    const established = new Promise<boolean>((resolve) => {
      socket.once('connect', () => resolve(true)).once('close', () => resolve(false));
    });
    return { socket, established };
  } catch (error) {
    return { socket: new Socket().destroy(error as Error), established: Promise.resolve(false) };
  }
}

/** Names the file of another user that keeps this process from the directory's socket, with the repair. */
export function otherOwnerOfSocket(dir: string): string | undefined {
  return otherOwnerAdvice(join(folderOf(dir), socketName), dir);
}

/** Whether the directory is missing or empty. */
export function isRemoved(dir: string): boolean {
  try {
    return readdirSync(dir).length === 0;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT';
  }
}

/** Whether a process listens on the directory's socket. */
export async function isServed(dir: string): Promise<boolean> {
  const { socket, established } = connectTo(dir);
  socket.on('error', () => {});
  return established.finally(() => socket.destroy());
}

/**
 * Listens on the directory's socket, replacing any stale one, and returns a function that removes the socket file. Call
 * both only while holding the store's lock.
 */
export async function listenIn(dir: string, server: Server, accept: (socket: Socket) => void): Promise<() => void> {
  const folder = folderOf(dir);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  if (process.platform === 'win32') {
    await listenOnPipe(folder, server, accept);
    return () => {};
  }
  server.on('connection', accept);
  chmodSync(folder, 0o700);
  // Bind to a temporary name, then rename. Closing a server unlinks its bound path, which could otherwise be a
  // successor's socket.
  const ownName = randomBytes(7).toString('hex');
  using short = shortName(folder);
  await once(server.listen({ path: join(short.path, ownName), exclusive: true }), 'listening');
  renameSync(join(folder, ownName), join(folder, socketName));
  return () => rmSync(join(folder, socketName), { force: true });
}
