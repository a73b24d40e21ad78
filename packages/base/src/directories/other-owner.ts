import { accessSync, constants, readdirSync, realpathSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

/**
 * Names a file of another user that keeps this process from using `path`, with the command that repairs that. Such
 * files are left by a command that ran with `sudo`. Undefined if there is none. No owner is ever changed here.
 * `directory` is the node's data directory, if `path` lies deeper in it.
 */
export function otherOwnerAdvice(path: string, directory?: string): string | undefined {
  const uid = process.geteuid?.();
  const gid = process.getegid?.();
  if (uid === undefined) return undefined;
  const { folder, files } = filesAt(resolve(path));
  for (const file of [folder, ...files]) {
    const owner: number = statOf(file)?.uid ?? uid;
    if (owner === uid || isUsable(file)) continue;
    const fact = `${file} belongs to ${owner === 0 ? 'root' : `user ${owner}`}, and this process runs as user ${uid}`;
    const top = directory !== undefined && statOf(directory) !== undefined ? directory : folder;
    // A folder further up may be one of the system, such as /var/lib, or the home of another user.
    if (top !== directory && ![resolve(path), dirname(resolve(path))].includes(top)) {
      return `${fact}. Give this user access to that folder, or choose another path`;
    }
    return `${fact}. Run it as the owner; or, if ${top} holds only this node's data, run: ${chown(uid, gid, top)}`;
  }
  return undefined;
}

/** The command that gives a folder and its content to a user. */
export function chown(uid: number, gid: number | undefined, folder: string): string {
  // Given a link, `chown -R` would change only the link.
  const real = realpathSync(folder);
  return `sudo chown -R ${uid}:${gid} ${/^[\w./@+-]+$/.test(real) ? real : `'${real.replaceAll("'", "'\\''")}'`}`;
}

/** The nearest folder at or above `path` that can be seen, and those of its files that belong to `path`. */
function filesAt(path: string): { readonly folder: string; readonly files: readonly string[] } {
  let folder = path;
  while (statOf(folder)?.isDirectory() !== true && folder !== dirname(folder)) folder = dirname(folder);
  const name = basename(path);
  const isOwn = (one: string): boolean => folder === path || one === name || one.startsWith(`${name}-`);
  try {
    // A folder in it, such as lost+found, is no part of a store.
    const entries = readdirSync(folder, { withFileTypes: true }).filter((one) => !one.isDirectory() && isOwn(one.name));
    return { folder, files: entries.map((one) => join(folder, one.name)) };
  } catch {
    return { folder, files: [] };
  }
}

function statOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}

/** A read-only mount gives another error, and a change of owner would not help there. */
function isUsable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK | constants.W_OK);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'EACCES';
  }
}
