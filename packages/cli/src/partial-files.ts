import { createHash, randomBytes } from 'node:crypto';
import { readdir, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';

/** A file that nothing has written to for this long was left by a command that was killed. */
const abandonedAfterMs = 10 * 60_000;

/** A file name has at most 255 bytes, so a long name is replaced by its hash. */
function stemOf(file: string): string {
  const name = basename(file);
  return Buffer.byteLength(name) <= 200 ? name : createHash('sha256').update(name).digest('hex');
}

/** A name of its own under which a command can write `file`. Removes those that killed commands have left. */
export async function newPartialFile(file: string): Promise<string> {
  const folder = dirname(file);
  const stem = stemOf(file);
  for (const name of await readdir(folder).catch(() => [])) {
    if (!name.startsWith(stem) || !/^\.[0-9a-f]{8}\.part$/.test(name.slice(stem.length))) continue;
    await removeIfAbandoned(join(folder, name)).catch(() => {});
  }
  return join(folder, `${stem}.${randomBytes(4).toString('hex')}.part`);
}

async function removeIfAbandoned(path: string): Promise<void> {
  if (Date.now() - (await stat(path)).mtimeMs > abandonedAfterMs) await rm(path);
}
