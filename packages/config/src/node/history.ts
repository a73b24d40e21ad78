import { type FileHandle, open, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Backoff } from '@raft/base/helpers';
import { type HealthFinding, type Logger, RaftError, type SnapshotMetadata, systemClock } from '@raft/core';
import { makeDirectoryDurably, syncNames } from '@raft/core/storage';
import type { ResolvedConfig } from '../schema/config.js';
import { BackupOwners } from './backup-owners.js';
import type { AnyConfiguredNode, Companion } from './companion.js';
import { fileSpanMs, leastFiles, pruneHistory } from './history-pruning.js';
import { forOperators } from './quotations.js';
import { cipherOf, prefixOf } from './scheduled-backups.js';

const hangsAfterMs = 10_000;
const pruneEveryMs = 60_000;
const stopMs = 2_000;
/** A restore replays a whole file, so one ends after about as many bytes as the log has between two snapshots. */
const fileBytes = { least: 64 * 1024 ** 2, most: 256 * 1024 ** 2 };
const nextStep = 'check that backup.directory is mounted and writable, and has room. It then continues by itself';

/** Appends every applied entry to a file in `backup.directory`. A directory that hangs occupies one thread of Node's pool. */
export async function history(config: ResolvedConfig, logger: Logger): Promise<Companion[]> {
  const { directory, history_size: size, interval } = config.backup;
  if (directory === undefined || size === 0) return [];
  const { encryptHistory, decrypt } = await cipherOf(config);
  const partial = join(directory, `${prefixOf(config)}history-part`);
  const owners = new BackupOwners();
  const stopped = new AbortController();
  let node: AnyConfiguredNode;
  let running: Promise<void> | undefined;
  let start: SnapshotMetadata;
  let path = partial;
  let failure: string | null = null;
  let pruned: Awaited<ReturnType<typeof pruneHistory>> | undefined;
  let pruneAt = 0;
  /** When the unfinished work on the directory began. */
  let waitsSince = Infinity;

  const finding = (): HealthFinding | null => {
    const cause = performance.now() - waitsSince > hangsAfterMs ? 'backup.directory does not respond' : failure;
    if (cause !== null) return { level: 'degraded', message: `the history is not being written: ${cause}`, nextStep };
    if (pruned === undefined) return null;
    const limit = pruned.limit === undefined ? '' : `. Older files were removed for ${pruned.limit}`;
    return { level: 'healthy', message: `the history reaches back to ${new Date(pruned.from).toISOString()}${limit}` };
  };

  const report = (cause: string | null): void => {
    if (cause === failure) return;
    failure = cause;
    if (cause !== null) logger.error({ directory }, `the history is not being written: ${cause}`);
    node.checkHealthSoon('history');
  };

  const pruneFor = ({ origin }: SnapshotMetadata['configuration']): ReturnType<typeof pruneHistory> =>
    pruneHistory(config, path, async (paths) => (await owners.group(paths, origin, decrypt)).own);

  const prune = async (): Promise<void> => {
    pruneAt = performance.now() + Math.min(interval, pruneEveryMs);
    const now = await pruneFor(node.configuration().configuration);
    pruned = { ...now, limit: now.limit ?? pruned?.limit };
    node.checkHealthSoon('history');
  };

  const afterSync = async (bytes: number, isNew: boolean): Promise<void> => {
    if (isNew) await rename(partial, path).then(() => syncNames(directory));
    // A write to a deleted file succeeds.
    if ((await stat(path)).size !== bytes) throw new Error(`another program has changed ${path}`);
    if (node.state === 'running' && (isNew || performance.now() >= pruneAt)) {
      await prune().catch((err) => logger.warn({ directory, err }, 'old files of the history were not removed'));
    }
    report(null);
  };

  const onSnapshot = (snapshot: SnapshotMetadata): void => {
    start = snapshot;
    path = join(directory, `${prefixOf(config)}${Math.floor(start.created)}-${Date.now()}.history`);
  };

  /** Throws unless the room holds the snapshot and a file's share of entries. */
  const openPartial = async (): Promise<FileHandle> => {
    await makeDirectoryDurably(directory, 0o700);
    const { room } = await pruneFor(start.configuration).catch(() => ({ room: Infinity }));
    if (start.size <= room * (1 - 1 / leastFiles)) return open(partial, 'w', 0o600);
    throw new Error('backup.directory has no room for it beside the next backup and storage.disk_reserve');
  };

  const isFull = (snapshot: SnapshotMetadata, bytes: number): boolean => {
    const share = Math.min(size, pruned?.room ?? size) / leastFiles;
    const most = Math.min(share, Math.max(fileBytes.least, snapshot.size), fileBytes.most);
    return bytes >= most || Date.now() - snapshot.created >= fileSpanMs(config);
  };

  /** The file gets its name at its first sync, when it has a whole snapshot. */
  const writeFile = async (): Promise<void> => {
    let file: FileHandle | undefined;
    let written = 0;
    let synced = 0;
    try {
      for await (const chunk of encryptHistory(node.history({ onSnapshot, isFull }))) {
        waitsSince = performance.now();
        file ??= await openPartial();
        written += chunk.length;
        if (chunk.length > 0) await file.writeFile(chunk);
        else {
          if (written > synced) await file.datasync();
          await afterSync(written, synced === 0);
          synced = written;
        }
        waitsSince = Infinity;
      }
    } finally {
      // Not awaited: the next file must start from the snapshot that this one has reached.
      file?.close().catch(() => {});
      if (synced === 0) await rm(partial, { force: true }).catch(() => {});
      waitsSince = Infinity;
    }
  };

  const run = async (): Promise<void> => {
    const backoff = new Backoff(systemClock, { firstMs: 1_000, maxMs: 30_000 });
    node.addHealthCheck('history', finding);
    while (node.state === 'running') {
      await writeFile().catch(async (error: unknown) => {
        if (node.state !== 'running') return;
        report(forOperators(RaftError.from(error).message));
        await prune().catch(() => {});
        await sleep(backoff.nextMs(), null, stopped).catch(() => {});
      });
    }
  };

  const companion: Companion = {
    async start(own) {
      node = own;
    },
    started() {
      // A state machine with `lastApplied` cannot replay a log.
      if (node.machineCode.isReplayed || !node.machineCode.isApplications) running = run();
    },
    async stop() {
      stopped.abort();
      await Promise.race([running, sleep(stopMs, null, { ref: false })]);
    },
  };
  return [companion];
}
