import { createReadStream } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { invalidArgument } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
import { decryptBackup, type EncryptionKey } from '@raft/security';
import { parseEncryptionKey } from '@raft/security/internal';
import { type Command, Option } from 'commander';
import { isStandardInput } from './input.js';
import type { Io } from './io.js';
import { withProgress } from './output/progress.js';
import type { Terminal } from './output/terminal.js';
import { textOf } from './text.js';

export const backupKeyOption = (): Option =>
  new Option('--backup-key <file>', 'a file with the key that encrypts or decrypts the backup; RAFT_BACKUP_KEY');

/** The keys in the file that `--backup-key` or RAFT_BACKUP_KEY names. The first one encrypts. */
export async function backupKeysOf(command: Command, env: Io['env']): Promise<EncryptionKey[]> {
  const { backupKey: file = env.RAFT_BACKUP_KEY || undefined } = command.optsWithGlobals<{ backupKey?: string }>();
  if (file === undefined) return [];
  const bytes = await readFile(file).catch(({ code }: NodeJS.ErrnoException) => {
    // The name is not printed, because it may be the key itself.
    const next = 'name a file that holds the key, which `openssl rand -base64 32` generates';
    throw invalidArgument(`the file of --backup-key or RAFT_BACKUP_KEY cannot be read (${code}): ${next}`);
  });
  return textOf(bytes, 'the file of --backup-key or RAFT_BACKUP_KEY').trim().split(/\s+/).map(parseEncryptionKey);
}

/** The plain stream of a backup file, which may be encrypted. */
export async function* readBackup(
  file: string,
  keys: readonly EncryptionKey[],
  io: Terminal,
): AsyncGenerator<Uint8Array> {
  const size = isStandardInput(file) ? undefined : (await stat(file)).size;
  try {
    yield* decryptBackup(withProgress(isStandardInput(file) ? io.input() : createReadStream(file), io, size), keys);
  } catch (error) {
    if (!(error instanceof RaftError) || error.details.keyId === undefined) throw error;
    throw invalidArgument(`${error.message}: pass the file of that key with --backup-key`);
  }
}
