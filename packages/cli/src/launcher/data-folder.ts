import { randomBytes } from 'node:crypto';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { RaftError } from '@raft/core';
import { makeDirectoryDurably, replaceDurably } from '@raft/core/storage';
import { sqliteStorage } from '@raft/storage-sqlite';
import { isMember, isObject, type MemberConfig } from './members.js';
import { messageOf } from './report.js';

/** The marker file, which identifies a data folder and describes its cluster. */
interface Marker {
  readonly format: string;
  readonly version: 1;
  readonly clusterId: string;
  readonly members: readonly MemberConfig[];
}

const markerName = 'cluster.json';
const lockName = 'launcher.lock';

/** The data of a local cluster, locked against a second launcher. */
export interface DataFolder {
  readonly path: string;
  readonly clusterId: string;
  readonly members: readonly MemberConfig[];
  /** Whether it held a cluster's data before. */
  readonly existed: boolean;
  release(): Promise<void>;
}

export interface DataFolderOptions {
  readonly path: string;
  /** Names the command that the folder belongs to. */
  readonly format: string;
  /** Delete existing data. */
  readonly fresh: boolean;
  /**
   * Returns the members of a new cluster, or validates those of an existing one, whose addresses are part of its
   * replicated state. Rejects if they cannot be started.
   */
  chooseMembers(existing: readonly MemberConfig[] | undefined): Promise<readonly MemberConfig[]>;
}

/** Opens or creates the folder. On failure it throws a message for the user, and changes nothing. */
export async function openDataFolder(options: DataFolderOptions): Promise<DataFolder> {
  const path = resolve(options.path);
  await makeFolder(path);
  await requireOurs(path, options.format);
  const release = await lock(path);
  try {
    const marker = options.fresh ? undefined : await readMarker(path);
    const existing = marker?.members.length === 0 ? undefined : marker;
    const members = await options.chooseMembers(existing?.members);
    if (existing === undefined) await empty(path, options.format);
    const { clusterId } = existing ?? writeMarker(path, options.format, members);
    return { path, clusterId, members, existed: existing !== undefined, release };
  } catch (error) {
    await release();
    throw error;
  }
}

async function makeFolder(path: string): Promise<void> {
  try {
    await makeDirectoryDurably(path);
    const probe = join(path, `${lockName}.probe-${process.pid}`);
    await writeFile(probe, '');
    await rm(probe);
  } catch (error) {
    throw new Error(`the data folder ${path} cannot be written: ${reasonOf(error)}. Name another with --data DIR`);
  }
}

function reasonOf(error: unknown): string {
  switch ((error as NodeJS.ErrnoException).code) {
    case 'EACCES':
    case 'EPERM':
      return 'this user has no permission';
    case 'EROFS':
      return 'it is on a read-only file system';
    case 'ENOTDIR':
    case 'EEXIST':
      return 'part of its path is a file';
    case 'ENOSPC':
      return 'the disk is full';
    default:
      return messageOf(error);
  }
}

/** Only an empty folder, or one with this program's marker, may be deleted. */
async function requireOurs(path: string, format: string): Promise<void> {
  const names = (await readdir(path)).filter((name) => !name.startsWith(lockName));
  if (names.length === 0) return;
  if (names.includes(markerName)) {
    // The prefix is enough, so that a corrupt marker is still recognized.
    const text = await readFile(join(path, markerName), 'utf8');
    const found = /^\s*\{\s*"format":\s*"(raft-[^"]*)("?)/.exec(text);
    if (text === '' || (found !== null && (found[2] === '' || found[1] === format))) return;
    throw new Error(
      `${join(path, markerName)} was written by another program, and nothing in ${path} was touched. ` +
        'Name another folder with --data DIR',
    );
  }
  throw new Error(
    `${path} holds other things and no ${markerName}: it is not a cluster's data folder, and nothing in it was touched. ` +
      'Name another with --data DIR',
  );
}

/** Uses a storage's file lock, which the system releases however this process exits. LevelDB needs a file system with permissions. */
async function lock(path: string): Promise<() => Promise<void>> {
  const storage = sqliteStorage({ path: join(path, `${lockName}.store`, 'lock.db'), workerThread: 'never' });
  try {
    await storage.open();
  } catch (error) {
    if (RaftError.from(error).details.inUse !== true) throw error;
    throw new Error(`another cluster runs on ${path}. Stop it first, or use other data with --data DIR --port BASE`, {
      cause: error,
    });
  }
  return () => storage.close();
}

/** Deletes everything. If interrupted, a marker without members remains, and the next run finishes the deletion. */
async function empty(path: string, format: string): Promise<void> {
  writeMarker(path, format, []);
  for (const name of await readdir(path)) {
    if (name.startsWith(lockName) || name === markerName) continue;
    await rm(join(path, name), { recursive: true, force: true });
  }
  await rm(join(path, markerName), { force: true });
}

async function readMarker(path: string): Promise<Marker | undefined> {
  const file = join(path, markerName);
  let text: string;
  try {
    text = await readFile(file, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
  const marker = parsed(text);
  if (marker !== undefined) return marker;
  throw new Error(`${file} is corrupt or of another version. Repair it, or start over with --fresh`);
}

function parsed(text: string): Marker | undefined {
  try {
    const value: unknown = JSON.parse(text);
    if (!isObject(value) || typeof value.format !== 'string' || value.version !== 1) return undefined;
    const { format, clusterId, members } = value;
    if (typeof clusterId !== 'string' || !Array.isArray(members) || !members.every(isMember)) return undefined;
    return { format, version: 1, clusterId, members };
  } catch {
    return undefined;
  }
}

/** Atomic, because a partial marker would be corrupt. */
function writeMarker(path: string, format: string, members: readonly MemberConfig[]): Marker {
  const clusterId = `kv-${randomBytes(4).toString('hex')}`;
  const marker: Marker = { format, version: 1, clusterId, members };
  const file = join(path, markerName);
  const draft = join(path, `${lockName}.${markerName}`);
  replaceDurably(file, `${JSON.stringify(marker, null, 2)}\n`, draft);
  return marker;
}
