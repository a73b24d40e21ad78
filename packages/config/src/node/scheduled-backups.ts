import { createReadStream, createWriteStream } from 'node:fs';
import { readdir, rename, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { type HealthFinding, type Logger, RaftError, RaftNode } from '@raft/core';
import { makeDirectoryDurably, syncNames } from '@raft/core/storage';
import type { ResolvedConfig } from '../schema/config.js';
import { BackupOwners, type Transform } from './backup-owners.js';
import type { AnyConfiguredNode, Companion } from './companion.js';
import { load } from './packages.js';
import { forOperators } from './quotations.js';

const pollMs = 1_000;
const retryMs = 60_000;
/** How often the directory is listed while it holds another cluster's backups, to notice that they were moved. */
const relistMs = 5_000;

function otherClusterFinding(files: readonly string[]): HealthFinding {
  return {
    level: 'degraded',
    message: `backup.directory holds backups of another cluster with the same name, the newest being ${files[0]}. This member may have started without its data`,
    nextStep:
      'check that the volume of storage.path is mounted, or restore that backup. If the new cluster is intended, move those backups elsewhere',
  };
}

type Cipher = Record<'encrypt' | 'encryptHistory' | 'decrypt', Transform>;

/** Without a key, all three leave the bytes as they are. */
export async function cipherOf({ backup }: ResolvedConfig): Promise<Cipher> {
  const key = backup.encryption_key?.reveal();
  if (key === undefined)
    return { encrypt: (plain) => plain, encryptHistory: (plain) => plain, decrypt: (plain) => plain };
  const { encryptBackup, encryptHistory, decryptBackup } = await load('@raft/security');
  return {
    encrypt: (plain) => encryptBackup(plain, key),
    encryptHistory: (plain) => encryptHistory(plain, key),
    decrypt: (sealed) => decryptBackup(sealed, [key]),
  };
}

/** Starts the names of a node's files. No id contains `@` after encoding, so nodes and clusters can share a directory. */
export const prefixOf = (config: ResolvedConfig): string =>
  `${encodeURIComponent(config.cluster_id)}@${config.node_id}@`;

/** Writes verified backups. The schedule follows the times in the file names, so a restart does not reset it. */
export function scheduledBackups(config: ResolvedConfig, logger: Logger): Companion[] {
  const { directory, interval, retain } = config.backup;
  if (directory === undefined) return [];
  const prefix = prefixOf(config);
  const pathOf = (time: number): string => join(directory, `${prefix}${time}.backup`);
  const stopped = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  let running: Promise<void> | undefined;
  let failure: string | null = null;
  let dueAt = 0;
  let otherCluster: HealthFinding | null = null;
  const owners = new BackupOwners();
  const warned = new Set<string>();

  const write = async (node: AnyConfiguredNode, path: string): Promise<void> => {
    const partial = join(directory, `${prefix}part`);
    const { signal } = stopped;
    const { encrypt, decrypt } = await cipherOf(config);
    try {
      await pipeline(encrypt(node.backup({ signal })), createWriteStream(partial, { mode: 0o600, flush: true }), {
        signal,
      });
      await RaftNode.verifyBackup(decrypt(createReadStream(partial)));
      await rename(partial, path);
    } finally {
      await rm(partial, { force: true });
    }
    // The new name must be durable before older backups are deleted.
    await syncNames(directory);
  };

  const warnOnce = (message: string): void => {
    if (!warned.has(message)) logger.warn({ directory }, message);
    warned.add(message);
  };

  /** The times of this cluster's backups by this node, newest first. Reports the other files with such names. */
  const listOwn = async (node: AnyConfiguredNode): Promise<number[]> => {
    const clusterUuid = node.configuration().configuration.origin;
    const files = (await readdir(directory))
      .filter((name) => name.startsWith(prefix) && /^[1-9]\d{12}\.backup$/.test(name.slice(prefix.length)))
      .map((name) => join(directory, name))
      .sort()
      .reverse();
    const { own, other, unknown } = await owners.group(files, clusterUuid, (await cipherOf(config)).decrypt);
    otherCluster = other.length === 0 ? null : otherClusterFinding(other);
    node.checkHealthSoon('backup');
    if (otherCluster !== null) warnOnce(`${otherCluster.message}: ${otherCluster.nextStep}`);
    if (unknown.length > 0) {
      warnOnce(
        `backups that this node cannot read are not rotated, the newest being ${unknown[0]}. They may need an earlier backup.encryption_key; check them with raft backup verify`,
      );
    }
    return own.map((file) => Number.parseInt(basename(file).slice(prefix.length), 10));
  };

  const writeIfDue = async (node: AnyConfiguredNode): Promise<void> => {
    // A member that is still joining does not know the UUID of its cluster yet.
    await node.catchUp({ signal: stopped.signal });
    await makeDirectoryDurably(directory, 0o700);
    const times = await listOwn(node);
    const now = Date.now();
    const nextAt = (times.find((time) => time <= now) ?? 0) + interval;
    dueAt = now < nextAt ? nextAt : now + interval;
    if (otherCluster !== null) dueAt = Math.min(dueAt, now + relistMs);
    if (now >= nextAt) {
      await write(node, pathOf(now));
      logger.info({ file: pathOf(now) }, 'wrote a backup');
      for (const time of times.slice(retain - 1)) await rm(pathOf(time), { force: true });
    }
    failure = null;
  };

  const onFailure = (error: unknown): void => {
    if (stopped.signal.aborted) return;
    failure = `the scheduled backup failed: ${RaftError.from(error).message}`;
    dueAt = Date.now() + Math.min(interval, retryMs);
    logger.error({ directory }, failure);
  };

  const start = async (node: AnyConfiguredNode): Promise<void> => {
    const nextStep = 'check that backup.directory is writable and has room, and that the cluster has a leader';
    node.addHealthCheck('backup', () =>
      failure === null ? otherCluster : { level: 'degraded', message: forOperators(failure), nextStep },
    );
    timer = setInterval(() => {
      if (node.state !== 'running' || node.leader === null || Date.now() < dueAt) return;
      running ??= writeIfDue(node)
        .catch(onFailure)
        .finally(() => {
          running = undefined;
        });
    }, pollMs).unref();
  };

  const stop = async (): Promise<void> => {
    clearInterval(timer);
    stopped.abort();
    await running;
  };
  return [{ start, stop }];
}
