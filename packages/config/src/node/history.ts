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
import { type Cipher, cipherOf, prefixOf } from './scheduled-backups.js';

const hangsAfterMs = 10_000;
const pruneEveryMs = 60_000;
const stopMs = 2_000;
/** A restore replays a whole file, so one ends after about as many bytes as the log has between two snapshots. */
const fileBytes = { least: 64 * 1024 ** 2, most: 256 * 1024 ** 2 };
const nextStep = 'check that backup.directory is mounted and writable, and has room. It then continues by itself';

/** Appends every applied entry to a file in `backup.directory`. */
export function history(config: ResolvedConfig, logger: Logger): Companion[] {
  const { directory, history_size: size } = config.backup;
  if (directory === undefined || size === 0) return [];
  let writer: HistoryWriter | undefined;
  const start = async (node: AnyConfiguredNode): Promise<void> => {
    const { isApplications, isReplayed } = node.machineCode;
    // A state machine with `lastApplied` cannot replay a log.
    if (isApplications && !isReplayed) return;
    const cipher = await cipherOf(config);
    writer = new HistoryWriter({ node, logger, directory, cipher, backup: config.backup, prefix: prefixOf(config) });
  };
  return [{ start, started: () => writer?.start(), stop: async () => writer?.stop() }];
}

interface HistoryParts {
  readonly node: AnyConfiguredNode;
  readonly logger: Logger;
  readonly backup: ResolvedConfig['backup'];
  readonly directory: string;
  readonly prefix: string;
  readonly cipher: Cipher;
}

/** It waits for one call of the file system at a time, so a directory that hangs occupies one thread of Node's pool. */
class HistoryWriter {
  readonly #owners = new BackupOwners();
  readonly #stopped = new AbortController();
  readonly #backoff = new Backoff(systemClock, { firstMs: 1_000, maxMs: 30_000 });
  #running: Promise<void> | undefined;
  #path = '';
  #failure: string | null = null;
  #reach: HealthFinding | null = null;
  #limit = '';
  #room = Infinity;
  #pruneAt = 0;
  /** When the unfinished work on the directory began. */
  #waitsSince = Infinity;

  constructor(private readonly parts: HistoryParts) {}

  start(): void {
    this.parts.node.addHealthCheck('history', () => this.#finding());
    this.#running = this.#run();
  }

  async stop(): Promise<void> {
    this.#stopped.abort();
    await Promise.race([this.#running, sleep(stopMs, null, { ref: false })]);
  }

  async #run(): Promise<void> {
    while (this.parts.node.state === 'running') {
      try {
        await this.#writeFile();
      } catch (error) {
        if (this.parts.node.state !== 'running') return;
        this.#report(RaftError.from(error).message);
        await this.#prune().catch(() => {});
        await sleep(this.#backoff.nextMs(), null, this.#stopped).catch(() => {});
      }
    }
  }

  /** The file gets its name at its first sync, when it has a whole snapshot. */
  async #writeFile(): Promise<void> {
    const { node, directory, prefix, cipher } = this.parts;
    const partial = join(directory, `${prefix}history-part`);
    const plain = node.history({
      onSnapshot: ({ created }) => {
        this.#path = join(directory, `${prefix}${Math.floor(created)}-${Date.now()}.history`);
      },
      isFull: (snapshot, bytes) => this.#isFull(snapshot, bytes),
    });
    let file: FileHandle | undefined;
    let written = 0;
    let synced = 0;
    try {
      for await (const chunk of cipher.encryptHistory(plain)) {
        this.#waitsSince = performance.now();
        if (file === undefined) await makeDirectoryDurably(directory, 0o700);
        file ??= await open(partial, 'w', 0o600);
        written += chunk.length;
        if (chunk.length > 0) await file.writeFile(chunk);
        else {
          if (written > synced) await file.datasync();
          if (synced === 0) await rename(partial, this.#path).then(() => syncNames(directory));
          await this.#afterSync(written, synced === 0);
          synced = written;
        }
        this.#waitsSince = Infinity;
      }
    } finally {
      // Not awaited: the next file must start from the snapshot that this one has reached.
      file?.close().catch(() => {});
      if (synced === 0 && file !== undefined) await rm(partial, { force: true }).catch(() => {});
      this.#waitsSince = Infinity;
    }
  }

  #isFull({ size, created }: SnapshotMetadata, bytes: number): boolean {
    const { backup } = this.parts;
    const share = Math.min(backup.history_size, this.#room) / leastFiles;
    const most = Math.min(share, Math.max(fileBytes.least, size), fileBytes.most);
    return bytes >= most || Date.now() - created >= fileSpanMs(backup);
  }

  async #afterSync(bytes: number, isNew: boolean): Promise<void> {
    const { logger, directory } = this.parts;
    // A write to a deleted file succeeds.
    if ((await stat(this.#path)).size !== bytes) throw new Error(`another program has changed ${this.#path}`);
    if (isNew || performance.now() >= this.#pruneAt) {
      await this.#prune().catch((err) => logger.warn({ directory, err }, 'old files of the history were not removed'));
    }
    this.#report(null);
  }

  async #prune(): Promise<void> {
    const { node, backup, cipher } = this.parts;
    if (node.state !== 'running') return;
    this.#pruneAt = performance.now() + Math.min(backup.interval, pruneEveryMs);
    const { origin } = node.configuration().configuration;
    const { from, room, limit } = await pruneHistory(backup, {
      ...this.parts,
      current: this.#path,
      own: async (paths) => (await this.#owners.group(paths, origin, cipher.decrypt)).own,
    });
    this.#room = room;
    if (limit !== undefined) this.#limit = `. Older files were removed for ${limit}`;
    const message = `the history reaches back to ${new Date(from).toISOString()}${this.#limit}`;
    this.#reach = { level: 'healthy', message };
    node.checkHealthSoon('history');
  }

  #report(failure: string | null): void {
    const { node, logger, directory } = this.parts;
    if (failure === this.#failure) return;
    if (failure !== null) logger.error({ directory }, `the history is not being written: ${failure}`);
    this.#failure = failure;
    node.checkHealthSoon('history');
  }

  #finding(): HealthFinding | null {
    const hangs = performance.now() - this.#waitsSince > hangsAfterMs;
    const failure = hangs ? 'backup.directory does not respond' : this.#failure;
    if (failure === null) return this.#reach;
    return { level: 'degraded', message: `the history is not being written: ${forOperators(failure)}`, nextStep };
  }
}
