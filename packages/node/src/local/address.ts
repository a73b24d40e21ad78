/** Where the member of a folder listens for the other processes that share it. */
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, closeSync, mkdirSync, openSync, readdirSync, realpathSync, renameSync, rmSync } from 'node:fs';
import { connect, type Server, Socket } from 'node:net';
import { join } from 'node:path';

/** The shortest limit among the systems, less the longest name in the folder. Node would cut a longer path off. */
const maxFolderBytes = 103 - 16;
const socketName = 'member.sock';

/** Only its owner can enter this folder, so nobody else can reach the socket, not even while that is being created. */
const folderOf = (dir: string): string => join(dir, 'local');

const pipeOf = (dir: string): string =>
  `\\\\.\\pipe\\raft-${createHash('sha256').update(realpathSync.native(dir)).digest('hex')}`;

/** A name of `folder` that is short enough for a socket, and valid until it is disposed. */
function shortName(folder: string): { readonly path: string } & Disposable {
  if (Buffer.byteLength(folder) <= maxFolderBytes) return { path: folder, [Symbol.dispose]() {} };
  if (process.platform !== 'linux') throw new Error(`${folder} is too long for a socket: choose a shorter dir`);
  const descriptor = openSync(folder, 'r');
  return { path: `/proc/self/fd/${descriptor}`, [Symbol.dispose]: () => closeSync(descriptor) };
}

/** Any failure arrives as an error of the socket. */
export function connectTo(dir: string): Socket {
  try {
    if (process.platform === 'win32') return connect(pipeOf(dir));
    // Node makes the system call before `connect` returns.
    using folder = shortName(folderOf(dir));
    return connect(join(folder.path, socketName));
  } catch (error) {
    return new Socket().destroy(error as Error);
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
  const socket = connectTo(dir);
  try {
    await once(socket, 'connect');
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}

/**
 * Call it, and the function that it returns to remove the socket's file, only while holding the lock of the store. The file of a
 * member that has crashed is replaced.
 */
export async function listenIn(dir: string, server: Server): Promise<() => void> {
  const folder = folderOf(dir);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  if (process.platform === 'win32') {
    await once(server.listen({ path: pipeOf(dir), exclusive: true }), 'listening');
    return () => {};
  }
  chmodSync(folder, 0o700);
  // Closing a server removes the path that it was bound to. That can happen after a successor has put its own socket in place.
  const ownName = randomBytes(7).toString('hex');
  using short = shortName(folder);
  await once(server.listen({ path: join(short.path, ownName), exclusive: true }), 'listening');
  renameSync(join(folder, ownName), join(folder, socketName));
  return () => rmSync(join(folder, socketName), { force: true });
}
