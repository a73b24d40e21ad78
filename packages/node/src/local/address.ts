/** Where the member of a folder listens for the other processes that share it. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { connect, type Server, Socket } from 'node:net';
import { join } from 'node:path';
import { connectToPipe, listenOnPipe } from './pipe.js';
import { shortName } from './short-name.js';
import type { Dialed } from './socket.js';

const socketName = 'member.sock';

/** Only its owner can enter this folder, so nobody else can ever reach the socket. For Windows, see pipe.ts. */
const folderOf = (dir: string): string => join(dir, 'local');

/** Any failure arrives as an error of the socket. */
export function connectTo(dir: string): Dialed {
  try {
    if (process.platform === 'win32') return connectToPipe(folderOf(dir));
    // Node makes the system call before `connect` returns.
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

/** Whether the directory is missing or empty. */
export function isRemoved(dir: string): boolean {
  try {
    return readdirSync(dir).length === 0;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT';
  }
}

/** Whether some process listens. */
export async function isServed(dir: string): Promise<boolean> {
  const { socket, established } = connectTo(dir);
  socket.on('error', () => {});
  return established.finally(() => socket.destroy());
}

/**
 * Call it, and the function that it returns to remove the socket's file, only while holding the lock of the store. The file of a
 * member that has crashed is replaced.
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
  // Closing a server removes the path that it was bound to. That can happen after a successor has put its own socket in place.
  const ownName = randomBytes(7).toString('hex');
  using short = shortName(folder);
  await once(server.listen({ path: join(short.path, ownName), exclusive: true }), 'listening');
  renameSync(join(folder, ownName), join(folder, socketName));
  return () => rmSync(join(folder, socketName), { force: true });
}
