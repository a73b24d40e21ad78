import { constants, existsSync, readdirSync, rmSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import type { StoreErrors } from '@raft/core/storage';
import { confirmed, otherStoreType, type SideFiles, storeTypesIn, syncDirectory } from '@raft/core/storage';
import { isCorrupt, validPrefix } from './log-files.js';
import { decodeMark, fileName, logsIn } from './log-tracker.js';
import { contentOf, type Manifest, readManifest } from './manifest.js';
import type { LevelEngineName } from './options.js';
import { isTableIntact } from './table-files.js';

export interface InspectOptions {
  readonly directory: string;
  readonly engine: LevelEngineName;
  readonly sideFiles: SideFiles;
  readonly errors: StoreErrors;
  /** `false`: no write was synced, so a power cut may have torn the logs anywhere. */
  readonly sync: boolean;
  readonly allowsLoss: boolean;
}

/** The surviving data ends in log `number`, after `length` bytes. */
interface Loss {
  readonly what: string;
  readonly number: number;
  readonly length: number;
}

function checkTables({ tables }: Manifest, { directory, errors }: InspectOptions): void {
  for (const [number, bytes] of tables) {
    const name = fileName(number, 'ldb');
    const table = contentOf(join(directory, name));
    if (table === undefined) throw errors.corrupt(`the table ${name} is missing`);
    if (table.length !== bytes || !isTableIntact(table)) throw errors.corrupt(`the table ${name} is corrupt`);
  }
}

const sizeOf = (file: string): number => statSync(file, { throwIfNoEntry: false })?.size ?? 0;

function hasHistory({ directory, sideFiles }: InspectOptions): boolean {
  const hasData = readdirSync(directory).some(
    (name) => /^\d{6,}\.(log|ldb|sst)$/.test(name) && sizeOf(join(directory, name)) > 0,
  );
  return hasData || sideFiles.readMark() !== undefined;
}

/** Without `CURRENT` the library would create a database, and remove the files of this one. */
function checkNew(options: InspectOptions): void {
  const { directory, sideFiles } = options;
  sideFiles.assertNew(join(directory, 'CURRENT'), hasHistory(options) ? [`the directory ${directory}`] : []);
  requirePrivate(options);
}

/**
 * The libraries create their files as the umask says, so only the directory protects them. The claim has closed it to
 * other users if it could. An existing store opens anyway, because the node needs its data.
 */
function requirePrivate({ directory, errors }: InspectOptions): void {
  if (process.platform === 'win32' || (statSync(directory).mode & constants.S_IXOTH) === 0) return;
  const problem = 'all users could read the files of a new store, because its directory cannot be closed to them';
  const next = `Choose a folder inside it, such as ${join(directory, 'raft')}, on a file system that has permissions`;
  throw errors.make('RAFT_INVALID_CONFIG', `${problem}. ${next}`);
}

/**
 * LevelDB does not sync its first manifest, and replaces it before the first open ends. A power cut in between leaves
 * a store that has never held data, and that the library cannot open. Without `CURRENT`, it starts again.
 *
 * No lock may be held yet. But while another process creates the store, the manifest that `CURRENT` names is valid. That
 * process may replace both at any moment, so `CURRENT` is read before the manifest and after it.
 */
function undoInterruptedCreation(options: InspectOptions): void {
  const current = join(options.directory, 'CURRENT');
  const namesFirst = (): boolean => String(contentOf(current)) === 'MANIFEST-000001\n';
  if (!namesFirst() || hasHistory(options)) return;
  const manifest = contentOf(join(options.directory, 'MANIFEST-000001')) ?? Buffer.alloc(0);
  if (validPrefix(manifest).records.length === 0 && namesFirst()) rmSync(current);
}

function findLoss(options: InspectOptions): Loss | undefined {
  const { directory, engine, sideFiles, errors, sync } = options;
  const mark = decodeMark(sideFiles.readMark());
  if (!existsSync(join(directory, 'CURRENT'))) {
    checkNew(options);
    return undefined;
  }
  const manifest = readManifest(directory, engine, errors);
  const { firstLog } = manifest;
  if (firstLog < (mark?.firstLog ?? 0)) throw errors.corrupt('the manifest is truncated or corrupt');
  checkTables(manifest, options);
  // LevelDB creates a log before its manifest names it.
  const named = engine === 'leveldb' && sync && firstLog > 0 ? [firstLog] : [];
  const numbers = [...new Set([...logsIn(directory), ...(mark?.logs.keys() ?? []), ...named])]
    .filter((number) => number >= firstLog)
    .sort((a, b) => a - b);
  // RocksDB's manifest gives only a lower bound for the numbers of its logs, but a store that has one always has a log.
  if (sync && mark === undefined && firstLog > 0 && numbers.length === 0) {
    return { what: 'the logs and SYNCED are missing', number: firstLog, length: 0 };
  }
  for (const [position, number] of numbers.entries()) {
    const name = fileName(number, 'log');
    const log = contentOf(join(directory, name));
    const synced = mark?.logs.get(number);
    // The log was legitimately removed by a manifest edit that is no longer readable.
    if (log === undefined && manifest.hasInvalidTail) throw errors.corrupt('the manifest is truncated or corrupt');
    if (log === undefined) return { what: `the log ${name} is missing`, number, length: 0 };
    const prefix = validPrefix(log);
    const { length, stoppedAt } = prefix;
    if (length < (synced ?? 0)) {
      return { what: `the log ${name} has ${length} valid bytes, but ${synced} were synced`, number, length };
    }
    const isContinued = numbers
      .slice(position + 1)
      .some((later) => sizeOf(join(directory, fileName(later, 'log'))) > 0);
    if (sync && ((isContinued && stoppedAt < log.length) || isCorrupt(log, prefix))) {
      return { what: `the log ${name} is corrupt after byte ${length}, and valid writes follow`, number, length };
    }
  }
  return undefined;
}

/**
 * Cuts the logs at the gap, or the libraries would replay what follows it. Later logs go first, so a crash here leaves
 * no gap.
 */
function cutLogs({ number, length }: Loss, { directory, sideFiles }: InspectOptions): void {
  const affected = logsIn(directory).filter((found) => found >= number);
  for (const found of affected.reverse()) {
    const file = join(directory, fileName(found, 'log'));
    sideFiles.keepCopy(file);
    if (found === number) truncateSync(file, length);
    else rmSync(file);
    syncDirectory(directory);
  }
}

/**
 * Rejects a directory that is foreign, corrupt, or has lost synced writes. Runs before the library opens it, because
 * the library skips a corrupt log and then deletes it.
 */
export function inspectDirectory(options: InspectOptions): void {
  const { directory, engine, sideFiles, errors, allowsLoss } = options;
  const types = storeTypesIn(directory);
  const [found] = types;
  if (found !== undefined && !types.includes(engine === 'leveldb' ? 'level' : engine)) {
    throw otherStoreType(found, errors);
  }
  if (engine === 'leveldb') undoInterruptedCreation(options);
  const loss = confirmed(() => findLoss(options), errors);
  sideFiles.checkLoss(loss?.what, allowsLoss);
  if (loss !== undefined) cutLogs(loss, options);
}
