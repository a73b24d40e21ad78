/** Lets commands take `-`, a named pipe or a device where they take a file. */
import { mkdtemp, open, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chunksOf, isStandardInput } from './input.js';
import { isSyncUnsupported, OutputError } from './output/standard-output.js';
import type { Terminal } from './output/terminal.js';

export const isStandardOutput = (file: string): boolean => ['-', '/dev/stdout', '/dev/fd/1'].includes(file);

/** Whether it can be neither read twice nor replaced by a rename. */
export async function isStream(file: string): Promise<boolean> {
  if (isStandardInput(file) || isStandardOutput(file) || file.startsWith('/dev/fd/')) return true;
  const found = await stat(file).catch(() => null);
  return found !== null && !found.isFile() && !found.isDirectory();
}

/** The file itself, or for a stream a temporary copy that only this user can read. */
export async function regularFile(file: string, io: Terminal): Promise<{ readonly path: string } & AsyncDisposable> {
  if (!(await isStream(file))) return { path: file, async [Symbol.asyncDispose]() {} };
  const directory = await mkdtemp(join(tmpdir(), 'raft-'));
  const remove = (): Promise<void> => rm(directory, { recursive: true, force: true });
  const path = join(directory, 'input');
  try {
    await writeFile(path, chunksOf(file, io), { mode: 0o600 });
  } catch (error) {
    await remove();
    throw error;
  }
  return { path, [Symbol.asyncDispose]: remove };
}

/** Writes each chunk to a stream, and passes it on. A reader that stops early is an error, because the copy is incomplete. */
export async function* tee(chunks: AsyncIterable<Uint8Array>, file: string, io: Terminal): AsyncGenerator<Uint8Array> {
  await using handle = isStandardOutput(file) ? undefined : await open(file, 'w');
  for await (const chunk of chunks) {
    await (handle === undefined ? io.outBytes(chunk) : handle.writeFile(chunk)).catch((error: Error) => {
      throw incomplete(handle === undefined ? 'standard output' : file, error);
    });
    yield chunk;
  }
  const target = await handle?.stat({ bigint: true });
  if (!target?.isFile() && !target?.isBlockDevice()) return;
  await handle?.sync().catch((error: Error) => {
    if (!isSyncUnsupported(error)) throw incomplete(file, error);
  });
}

function incomplete(target: string, error: Error): Error {
  const cause = (error instanceof OutputError ? error.cause : error) as NodeJS.ErrnoException;
  const why = cause.code === 'EPIPE' ? 'its reader has stopped reading (EPIPE)' : cause.message;
  return new Error(`the copy is incomplete: cannot write to ${target}: ${why}`, { cause });
}
