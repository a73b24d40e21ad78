import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { EntryBlock, RaftError } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import { birthOf } from '@raft/base/internal';
import { readThrough } from '../disk/snapshot-format.js';
import { type BackupHeader, type OpenBackup, withBackup } from './backup-format.js';
import { recordsOf } from './history-format.js';
import { decodeEntry, type StoredEntry } from './inspect.js';
import { type BackupInfo, describeBackup } from './restore.js';

/** Gives the decrypted bytes of a file. */
type Read = (file: string) => AsyncIterable<Uint8Array>;

interface HistoryFile extends BackupHeader {
  readonly path: string;
}

/** The states from the one after entry `first` to the one after entry `last`, with their times. */
interface Stretch {
  readonly first: number;
  readonly from: number;
  last: number;
  to: number;
}

const dateOf = (time: number): string => new Date(time).toISOString();

/**
 * The history files of one cluster, by any of its members. Those of a cluster that it was restored from belong to it too:
 * indexes jump at a restore, so every index names one entry.
 * @internal
 */
export class HistoryFiles {
  /** For each reason why a file or a part of it could not be read, a sentence that names one such file. */
  readonly problems = new Map<string, string>();
  /** In the order of their snapshots. */
  readonly #files: HistoryFile[] = [];

  private constructor(
    private readonly path: string,
    private readonly read: Read,
  ) {}

  /** `path` is a directory, or one file. */
  static async open(path: string, read: Read): Promise<HistoryFiles> {
    const history = new HistoryFiles(path, read);
    const files = history.#files;
    const names = (await stat(path)).isDirectory() ? await readdir(path) : undefined;
    for (const file of names?.filter((name) => name.endsWith('.history')).map((name) => join(path, name)) ?? [path]) {
      await history.#with(file, async ({ header }) => files.push({ ...header, path: file }));
    }
    if (files.length === 0) throw history.#refusal(`${path} has no history that can be read`);
    files.sort((a, b) => a.snapshot.index - b.snapshot.index);
    const clusters = Map.groupBy(files, (file) => `${file.clusterId} ${birthOf(file.snapshot.configuration.origin)}`);
    if (clusters.size === 1) return history;
    const newest = Array.from(clusters.values(), (own) => own.at(-1)!.path).join(', ');
    throw invalidArgument(`${path} has the histories of several clusters: name a file. Their newest are ${newest}`);
  }

  /**
   * Gives each entry from the time `since` on to `visit`, once and in order, until that returns true. Returns the stretches
   * that it has read, which begin at `since` or earlier if the history does.
   */
  async scan(since: number, visit: (entry: StoredEntry) => boolean): Promise<Stretch[]> {
    const stretches: Stretch[] = [];
    let hasBegun = false;
    const scanFile = async (open: OpenBackup): Promise<boolean> => {
      const { index, created } = open.header.snapshot;
      await readThrough(open.snapshot);
      const hasGap = index > (stretches.at(-1)?.last ?? -1);
      if (hasGap) stretches.push({ first: index, from: created, last: index, to: created });
      const stretch = stretches.at(-1)!;
      for await (const block of recordsOf(open)) {
        if (!(block instanceof EntryBlock) || block.lastIndex <= stretch.last) continue;
        // Leaders' clocks may differ, so a later entry can have an earlier time.
        hasBegun ||= block.wallTime >= since;
        const entries = hasBegun ? block.entries(Math.max(block.firstIndex, stretch.last + 1)) : [];
        if (entries.some((entry) => visit(decodeEntry(entry)))) return true;
        stretch.last = block.lastIndex;
        stretch.to = Math.max(stretch.to, block.wallTime);
      }
      return false;
    };
    for (const file of this.#files) {
      if (!this.#endsBefore(since, file) && (await this.#with(file.path, scanFile))) break;
    }
    return stretches;
  }

  /** A file that has the state just before an entry, or before the first entry from a time on. */
  async find(target: number | Date): Promise<BackupInfo & { readonly path: string }> {
    const before = typeof target === 'number' ? target : await this.#firstFrom(target.getTime());
    // The newest snapshot leaves the least to replay, and the replay needs the code of its time.
    for (const { path } of this.#files.filter(({ snapshot }) => snapshot.index < before).reverse()) {
      const info = await this.#with(path, (open) => describeBackup(open, before - 1));
      if (info?.index === before - 1) return { ...info, path };
    }
    const has = this.describe(await this.scan(0, () => false));
    const moment = typeof target === 'number' ? `entry ${target}` : target.toISOString();
    throw this.#refusal(`the history in ${this.path} lacks the state before ${moment}. It has ${has}`);
  }

  describe(stretches: readonly Stretch[]): string {
    const one = ({ first, from, last, to }: Stretch): string =>
      `the states before the entries ${first + 1} to ${last + 1}, from ${dateOf(from)} to ${dateOf(to)}`;
    return stretches.map(one).join(', and after a gap ') || 'no state';
  }

  /** Whether its member has begun a later file by then. */
  #endsBefore(time: number, file: HistoryFile): boolean {
    return this.#files.some(
      ({ nodeId, snapshot }) =>
        nodeId === file.nodeId && snapshot.index > file.snapshot.index && snapshot.created < time,
    );
  }

  /** 0 if no entry is that late, or if the entry before it is unknown and may be that late too. */
  async #firstFrom(time: number): Promise<number> {
    let found = 0;
    const stretches = await this.scan(time, ({ index }) => {
      found = index;
      return true;
    });
    const { first = 0, from = 0 } = stretches.at(-1) ?? {};
    return found === first + 1 && from >= time ? 0 : found;
  }

  /** Another file may have what this one lacks, so a failure is only noted. */
  async #with<T>(path: string, use: (open: OpenBackup) => Promise<T>): Promise<T | undefined> {
    try {
      return await withBackup(this.read(path), use);
    } catch (error) {
      const { message } = RaftError.from(error);
      this.problems.set(message, `${path}: ${message}`);
      return undefined;
    }
  }

  #refusal(what: string): RaftError {
    return invalidArgument([what, ...this.problems.values()].join('. '));
  }
}
