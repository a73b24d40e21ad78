import { closeSync, mkdtempSync, openSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

type ShortName = { readonly path: string } & Disposable;

/**
 * The lowest limit on a Unix socket path among the platforms, minus the longest file name. Node would truncate a longer
 * path.
 */
const maxFolderBytes = 103 - 16;

const fits = (folder: string): boolean => Buffer.byteLength(folder) <= maxFolderBytes;

/** A name of `folder` that is short enough for a Unix socket, and valid until it is disposed. */
export function shortName(folder: string): ShortName {
  if (fits(folder)) return { path: folder, [Symbol.dispose]() {} };
  if (process.platform === 'linux') {
    const descriptor = openSync(folder, 'r');
    return { path: `/proc/self/fd/${descriptor}`, [Symbol.dispose]: () => closeSync(descriptor) };
  }
  const link = linkIn(tmpdir(), folder) ?? linkIn('/tmp', folder);
  if (link !== undefined) return link;
  throw new Error(`${folder} is too long for a socket: choose a shorter dir, or set TMPDIR to a short, writable path`);
}

/** The link is in a new directory that only this user can enter, so that nobody else can redirect it. */
function linkIn(parent: string, folder: string): ShortName | undefined {
  let own: string | undefined;
  const remove = (): void => void (own && rmSync(own, { recursive: true, force: true }));
  try {
    own = mkdtempSync(join(parent, 'raft-'));
    const path = join(own, 'link');
    symlinkSync(resolve(folder), path);
    if (fits(path)) return { path, [Symbol.dispose]: remove };
  } catch {
    // The parent is missing, full or read-only. The caller tries another.
  }
  remove();
  return undefined;
}
