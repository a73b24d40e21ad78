import { createReadStream, createWriteStream, existsSync } from 'node:fs';
import { rename, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { AdminClient, NodeStatus } from '@raft/admin-http';
import { invalidArgument } from '@raft/base/helpers';
import { type BackupInfo, RaftError, RaftNode } from '@raft/core';
import { syncNames } from '@raft/core/storage';
import { decryptBackup, encryptBackup, encryptionKeyId } from '@raft/security';
import { type Command, Option } from 'commander';
import { backupKeyOption, backupKeysOf, readBackup } from '../backup-file.js';
import { checkRole } from '../dry-run.js';
import { ExitCode } from '../exit-codes.js';
import { checkWritable } from '../files.js';
import { nameOfInput } from '../input.js';
import { Invocation } from '../invocation.js';
import { noteLeftFiles } from '../left-files.js';
import { withProgress } from '../output/progress.js';
import { newPartialFile } from '../partial-files.js';
import { isStandardOutput, isStream, tee } from '../pipes.js';
import type { Shell } from '../shell.js';
import { backupOfStopped, isRunningIn, storageIn } from '../stopped-member.js';

/** Commands that write and verify backups. */
export function addBackupCommands(program: Command, { io, act }: Shell): void {
  const backups = program
    .command('backup')
    .argument('<file>', '- is standard output')
    .option('--stale', 'needs no quorum: write the state that the node has applied', false)
    .addOption(backupKeyOption())
    .addOption(new Option('--plain', 'write the backup unencrypted, even of an encrypted node').conflicts('backupKey'))
    .description('write the replicated state to a file, while the cluster runs; with --dir, also of a stopped member')
    .action(act((file: string, flags: Flags, command: Command) => backUp(file, flags, command, io)));
  backups
    .command('verify')
    .argument('<file>', '- is standard input')
    .addOption(backupKeyOption())
    .description('verify a whole backup file; needs no cluster')
    .action(
      act(async (file: string, _, command: Command) => {
        const info = await RaftNode.verifyBackup(readBackup(file, await backupKeysOf(command, io.env), io));
        const made = new Date(info.created).toISOString();
        const text = `${nameOfInput(file)} is intact: cluster ${info.clusterId}, entry ${info.index}, made ${made}`;
        Invocation.of(command, io).print.one('backup', info, text);
        return ExitCode.healthy;
      }),
    );
}

interface Flags {
  readonly stale: boolean;
  readonly plain?: boolean;
}

async function backUp(
  file: string,
  { stale, plain = false }: Flags,
  command: Command,
  io: Shell['io'],
): Promise<ExitCode> {
  const invocation = Invocation.of(command, io);
  const keys = plain ? [] : await backupKeysOf(command, io.env);
  const [key] = keys;
  using source = await sourceOf(invocation, stale);
  const isPiped = await isStream(file);
  const name = isStandardOutput(file) ? 'the backup on standard output' : file;
  if (isStandardOutput(file) && io.isTerminal) {
    throw invalidArgument('a backup is binary: redirect standard output, or name a file');
  }
  if (!isPiped) await checkTarget(file, stale);
  if (key === undefined && !plain && (await source.isEncrypted())) {
    const next =
      'pass --backup-key with the file of a key from `openssl rand -base64 32`, or --plain for an unencrypted backup (CHANGELOG.md, 0.15.0, step 13)';
    throw invalidArgument(`the storage of the node is encrypted, and its backup would not be: ${next}`);
  }
  if (invocation.options.dryRun) await source.check();
  if (invocation.isDry(`${!isPiped && existsSync(file) ? 'overwrite' : 'write'} ${name}`)) return ExitCode.healthy;
  const chunks = withProgress(source.chunks, io);
  const stream = key === undefined ? chunks : encryptBackup(chunks, key);
  const verify: Verify = (written) => RaftNode.verifyBackup(decryptBackup(written, keys));
  const info = await (isPiped ? verify(tee(stream, file, io)) : replaceFile(file, stream, verify));
  if (stale && source.status) io.noteLine(whatIsMissing(info, source.status));
  const keyId = key && encryptionKeyId(key);
  const text = `${name} is intact${keyId ? `, and encrypted with key ${keyId}` : ''}`;
  if (isStandardOutput(file)) io.noteLine(text);
  else invocation.print.one('backup', { file, ...info, keyId }, text);
  return ExitCode.healthy;
}

async function checkTarget(file: string, stale: boolean): Promise<void> {
  await checkWritable(dirname(file));
  if (!existsSync(file)) return;
  if ((await stat(file)).isDirectory()) throw invalidArgument(`${file} is a directory: name a file`);
  if (stale) throw invalidArgument(`${file} exists, and may be newer than a stale backup: name another file`);
}

type Verify = (written: AsyncIterable<Uint8Array>) => Promise<BackupInfo>;

/** An earlier backup of that name stays until the new one is verified. Each run has its own temporary file. */
async function replaceFile(file: string, stream: AsyncIterable<Uint8Array>, verify: Verify): Promise<BackupInfo> {
  const partial = await newPartialFile(file);
  try {
    await pipeline(stream, createWriteStream(partial, { flags: 'wx', mode: 0o600, flush: true }));
    const info = await verify(createReadStream(partial));
    await rename(partial, file);
    await syncNames(dirname(file));
    return info;
  } finally {
    await rm(partial, { force: true });
  }
}

interface Source extends Disposable {
  readonly chunks: AsyncGenerator<Uint8Array>;
  /** Absent for a stopped member. */
  readonly status?: NodeStatus;
  /** For a dry run. */
  check(): Promise<unknown>;
  isEncrypted(): Promise<boolean>;
}

async function sourceOf(invocation: Invocation, stale: boolean): Promise<Source> {
  const { io, options } = invocation;
  if (options.dir !== undefined && !(await isRunningIn(options.dir))) {
    const stored = await storageIn(options.dir, io.env);
    const chunks = backupOfStopped(options.dir, stored, io);
    return {
      ...noteLeftFiles(stored, io),
      chunks,
      check: () => RaftNode.verifyBackup(chunks),
      isEncrypted: async () => stored.config.security.enable_encryption,
    };
  }
  const { client, status } = await invocation.anyNode();
  const chunks = download(client, status, stale, io.signal);
  return {
    chunks,
    status,
    check: () => checkRole(client, 'admin'),
    isEncrypted: async () => status.isEncrypted ?? encryptsStorage(client),
    [Symbol.dispose]() {},
  };
}

/** A copy of a stopped node is the more reliable one, but a stop can take the disk with it. */
const copyAdvice =
  'copy its data directory (storage.path) to another machine while it runs. If its disk outlasts it, then stop it and make a second copy';

async function* download(
  client: AdminClient,
  { node, cluster }: NodeStatus,
  stale: boolean,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  try {
    yield* client.backup(signal, stale ? { consistency: 'local' } : {});
  } catch (error) {
    if (!(error instanceof RaftError) || signal.aborted) throw error;
    if (['RAFT_FORBIDDEN', 'RAFT_CONNECTION_FAILED'].includes(error.code)) throw error;
    if (!stale && cluster.hasQuorum) throw error;
    // A node that has applied nothing since its start cannot make a stale backup.
    const next = stale
      ? `To keep the data of ${node.nodeId}, ${copyAdvice}`
      : `Without a quorum, --stale backs up the state that ${node.nodeId} has applied`;
    throw RaftError.fromJSON({ ...error.toJSON(), message: `${error.message}. ${next}` });
  }
}

function whatIsMissing({ index, nodeId }: BackupInfo, { stats: { lastLogIndex } }: NodeStatus): string {
  const state = `this is the state of ${nodeId} at entry ${index}, which may lack acknowledged writes`;
  if (lastLogIndex <= index) return state;
  return `${state}. Its log goes on to entry ${lastLogIndex}: to keep that too, ${copyAdvice}`;
}

/** For a node whose status does not say. False if it has no configuration file. */
async function encryptsStorage(client: AdminClient): Promise<boolean> {
  const config = await client.config().catch((error: unknown) => {
    if (RaftError.from(error).code !== 'RAFT_NODE_NOT_FOUND') throw error;
  });
  return Object(config).security?.enable_encryption === true;
}
