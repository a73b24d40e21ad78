import { existsSync, lstatSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { ConfiguredStorage } from '@raft/config';
import { chown } from '@raft/core/storage';
import type { Terminal } from './output/terminal.js';

/**
 * Call before a command opens a stopped node's store. On disposal, it warns if the command has left files of its own
 * user in a directory of another, as under `sudo`: the service could not open them.
 */
export function noteLeftFiles({ path, config }: ConfiguredStorage, io: Terminal): Disposable {
  const directory = resolve(config.storage.path);
  // If the directory is missing, the command creates it, and perhaps its parents.
  let top = directory;
  while (!existsSync(top) && !existsSync(dirname(top)) && top !== dirname(top)) top = dirname(top);
  const owner = statSync(existsSync(top) ? top : dirname(top));
  const uid = process.geteuid?.();
  return {
    [Symbol.dispose]() {
      // Root can open any file.
      if (path === undefined || uid === undefined || [uid, 0].includes(owner.uid) || !hasFilesOf(uid, top)) return;
      const repair = chown(owner.uid, owner.gid, top);
      io.noteLine(`${top} now has files of user ${uid}. If the node runs as user ${owner.uid}, first run: ${repair}`);
    },
  };
}

function hasFilesOf(uid: number, directory: string): boolean {
  try {
    const files = readdirSync(directory).filter((name) => name !== 'lost+found');
    return [directory, ...files.map((name) => join(directory, name))].some((file) => lstatSync(file).uid === uid);
  } catch {
    return false;
  }
}
