import { randomBytes } from 'node:crypto';
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { levelStorage } from '@raft/storage-level';
import { isMember, isObject, type MemberConfig } from './members.js';
import { messageOf } from './report.js';

/** What the folder was made for: it is there in every folder of ours, and in no other. */
interface Marker {
  readonly format: string;
  readonly version: 1;
  readonly clusterId: string;
  readonly members: readonly MemberConfig[];
}

const markerName = 'cluster.json';
const lockName = 'launcher.lock';

/** The data of a cluster on this machine, held so that no second launcher uses it. */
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
  /** Delete what is there. */
  readonly fresh: boolean;
  /**
   * Gives the members of a new cluster, or accepts those of an existing one, which keeps them: addresses are part of its
   * replicated state. Rejects when they cannot be started.
   */
  chooseMembers(existing: readonly MemberConfig[] | undefined): Promise<readonly MemberConfig[]>;
}

/** Opens or makes the folder. Throws a sentence for the user when it cannot be had; nothing is changed then. */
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
    const { clusterId } = existing ?? (await writeMarker(path, options.format, members));
    return { path, clusterId, members, existed: existing !== undefined, release };
  } catch (error) {
    await release();
    throw error;
  }
}

async function makeFolder(path: string): Promise<void> {
  try {
    await mkdir(path, { recursive: true });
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

/** Deleting is for what this program has made: an empty folder, or one with its marker. */
async function requireOurs(path: string, format: string): Promise<void> {
  const names = (await readdir(path)).filter((name) => !name.startsWith(lockName));
  if (names.length === 0) return;
  if (names.includes(markerName)) {
    // Its beginning is enough, so that a damaged marker still tells whose it is.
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

/** Held until this process ends, however it ends: a storage's own lock, which the system releases. */
async function lock(path: string): Promise<() => Promise<void>> {
  const storage = levelStorage({ path: join(path, `${lockName}.d`) });
  try {
    await storage.open();
  } catch (error) {
    if (!messageOf(error).includes('in use')) throw error;
    throw new Error(`another cluster runs on ${path}. Stop it first, or use other data with --data DIR --port BASE`, {
      cause: error,
    });
  }
  return () => storage.close();
}

/** Deletes everything; when that is cut short, the marker without members says so, and the next run goes on with it. */
async function empty(path: string, format: string): Promise<void> {
  await writeMarker(path, format, []);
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
  throw new Error(`${file} is damaged or of another version. Put it right, or start over with --fresh`);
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

/** All of it or nothing: a marker in part would be a damaged one. */
async function writeMarker(path: string, format: string, members: readonly MemberConfig[]): Promise<Marker> {
  const clusterId = `kv-${randomBytes(4).toString('hex')}`;
  const marker: Marker = { format, version: 1, clusterId, members };
  const file = join(path, markerName);
  const draft = join(path, `${lockName}.${markerName}`);
  await writeFile(draft, `${JSON.stringify(marker, null, 2)}\n`);
  await rename(draft, file);
  return marker;
}
