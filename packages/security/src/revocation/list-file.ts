import { createHash } from 'node:crypto';
import { readFileSync, type Stats, statSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { reasonOf } from '../errors.js';
import type { RevocationList } from './list.js';
import { checkFileSize, parseLists } from './parse.js';

export type Lists = readonly RevocationList[];

/** By the hash of the file, so that the ports of a node parse and hold a list once. It lasts while a port uses it. */
const parsed = new Map<string, WeakRef<Lists>>();

function sharedLists(bytes: Buffer): Lists {
  for (const [hash, lists] of parsed) if (lists.deref() === undefined) parsed.delete(hash);
  const hash = createHash('sha256').update(bytes).digest('base64');
  const lists = parsed.get(hash)?.deref() ?? parseLists(bytes);
  parsed.set(hash, new WeakRef(lists));
  return lists;
}

function checkFile(stats: Stats): void {
  if (!stats.isFile()) throw new Error('it is not a regular file');
  checkFileSize(stats.size);
}

function unusable(path: string, cause: unknown): Error {
  const next = "Copy the authority's complete list there; `raft certs revoke` writes one, also an empty one";
  return new Error(`${path} cannot be used as a revocation list: ${reasonOf(cause)}. ${next}`, { cause });
}

/** The lists of a file. The same content gives the same array. */
export function readListsSync(path: string): Lists {
  try {
    checkFile(statSync(path));
    return sharedLists(readFileSync(path));
  } catch (error) {
    throw unusable(path, error);
  }
}

export async function readLists(path: string): Promise<Lists> {
  try {
    checkFile(await stat(path));
    return sharedLists(await readFile(path));
  } catch (error) {
    throw unusable(path, error);
  }
}
