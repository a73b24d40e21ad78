import { closeSync, existsSync, fstatSync, openSync, rmSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import type { StoreErrors } from '@raft/core/storage';
import { confirmed, otherStoreType, readAt, type SideFiles, storeTypeOfFile } from '@raft/core/storage';
import { FileHeader, fileHeaderBytes } from './file-header.js';
import { decodeMark, type SyncMark } from './sync-mark.js';
import { guessWalHeader, isSamePair, readWalHeader, WalFrames } from './wal-format.js';

export interface InspectOptions {
  /** The database's real path, with links resolved. */
  readonly file: string;
  /** The database's descriptor. */
  readonly descriptor: number;
  readonly sideFiles: SideFiles;
  readonly errors: StoreErrors;
  /** `false`: no write was synced, so a power cut may have torn the log anywhere. */
  readonly sync: boolean;
  readonly allowsLoss: boolean;
}

interface Loss {
  readonly what: string;
  /** The database file is newer than what is left of the log, which must not be replayed over it. */
  readonly isLogObsolete?: boolean;
}

const isEmpty = (path: string): boolean => (statSync(path, { throwIfNoEntry: false })?.size ?? 0) === 0;

function hasLaterCommit(log: number, validFrames: number, { pageBytes }: FileHeader): boolean {
  const header = readWalHeader(log) ?? (pageBytes % 512 === 0 ? guessWalHeader(log, pageBytes) : undefined);
  return header !== undefined && new WalFrames(log, header).hasLaterCommit(validFrames);
}

/** A lower bound. Each transaction that the mark counts and the `validFrames` lack had at least one frame. */
function leastSyncedFrames(mark: SyncMark, frames: WalFrames, validFrames: number): number {
  if (validFrames <= mark.frames) return mark.frames + mark.commits;
  const missing = mark.commits - frames.recover(mark.frames).commits;
  return missing > 0 ? validFrames + missing : mark.frames + mark.commits;
}

/** `log`: a descriptor of the write-ahead log, if there is one. */
function findLoss({ file, descriptor, sideFiles, errors, sync }: InspectOptions, log?: number): Loss | undefined {
  const name = `the write-ahead log ${basename(file)}-wal`;
  const mark = decodeMark(sideFiles.readMark());
  const header = log === undefined ? undefined : readWalHeader(log);
  const frames = log === undefined || header === undefined ? undefined : new WalFrames(log, header);
  const { count = 0, firstPage } = frames?.recover() ?? {};
  const stored = new FileHeader(readAt(descriptor, 0, fileHeaderBytes));
  if (firstPage === undefined) stored.check(mark && mark.changeCounter === stored.changeCounter, errors);
  else new FileHeader(firstPage).check(false, errors);

  const isBehind = mark !== undefined && ((stored.epoch - mark.epoch) | 0) < 0;
  if (mark !== undefined && frames !== undefined && isSamePair(frames.header.salts, mark.salts)) {
    const synced = leastSyncedFrames(mark, frames, count);
    if (count >= synced) return undefined;
    const what = `${name} has ${count} valid frames, but at least ${synced} were synced`;
    if (mark.state === 'backfilled') return { what, isLogObsolete: true };
    if (isBehind || sideFiles.hasPendingLoss) return { what };
    throw errors.corrupt(`${what}, and a checkpoint of them was interrupted`);
  }
  if (isBehind) {
    const cause = mark.state === 'open' && mark.frames > 0 ? `${name} is missing or corrupt, or ` : '';
    return { what: `${cause}the database file is older than ${basename(file)}-synced says` };
  }
  if (log === undefined || !sync || (mark !== undefined && mark.state !== 'closed')) return undefined;
  // No sync mark covers this log.
  if (!hasLaterCommit(log, count, stored)) return undefined;
  return { what: `${name} is corrupt after frame ${count}, and valid commits follow` };
}

function withLog<T>(path: string, use: (log?: number) => T): T {
  if (!existsSync(path)) return use();
  const log = openSync(path, 'r');
  try {
    return use(log);
  } finally {
    closeSync(log);
  }
}

/**
 * Rejects files that are foreign or have lost synced writes. Runs before SQLite opens them, because SQLite treats a
 * corrupt frame as the end of the log, and removes the log on close.
 */
export function inspectFiles(options: InspectOptions): void {
  const { file, descriptor, sideFiles, errors, allowsLoss } = options;
  const log = `${file}-wal`;
  if (storeTypeOfFile(descriptor) === 'lmdb') throw otherStoreType('lmdb', errors);
  const loss = confirmed(() => {
    if (fstatSync(descriptor).size < fileHeaderBytes) {
      if (fstatSync(descriptor).size === 0) sideFiles.assertNew(file, isEmpty(log) ? [] : [log]);
      // SQLite treats a one-byte file as empty.
      else if (!existsSync(`${file}-journal`)) throw errors.corrupt('the file ends within its header');
      return undefined;
    }
    return withLog(log, (opened) => findLoss(options, opened));
  }, errors);
  sideFiles.checkLoss(loss?.what, allowsLoss);
  if (loss === undefined) return;
  sideFiles.keepCopy(log);
  if (loss.isLogObsolete === true) rmSync(log);
}

/**
 * Returns what to do if the database shows the log notice. Call it before SQLite creates a log. With a log or a sync
 * mark, `inspectFiles` knows better: a crash may have come before the notice was removed.
 */
export function logNoticeCheck({ file, sideFiles, allowsLoss }: InspectOptions): () => void {
  const isAlone = isEmpty(`${file}-wal`) && sideFiles.readMark() === undefined;
  const name = basename(file);
  const loss =
    `${name} was not closed, and ${name}-wal and ${name}-synced are missing. ` +
    'A container must mount the whole directory, and a copy needs all files';
  return () => {
    if (isAlone) sideFiles.checkLoss(loss, allowsLoss);
  };
}
