import { resolve, sep } from 'node:path';
import { storeTypesIn } from '@raft/base/internal';
import type { ConfiguredNode } from '@raft/config';
import { RaftError, RaftNode } from '@raft/core';
import { type MemberSettings, storageOf } from '../member/sources.js';
import { conflictWithRecord, isAlone, needsPeers } from './conflicts.js';
import { type Profile, profileOf, serverProfileOf } from './profile.js';
import { checkMachines, readRecord, recordFileOf, rejection } from './record.js';
import { markStore, unusedMarkerOf } from './unused-store.js';
import { writeRecord } from './write-record.js';

type GuardedNode = Pick<ConfiguredNode, 'config' | 'access' | 'start'>;

const nextSteps = {
  application: 'Give the options of that member, or another dir',
  server: 'Start the application that these data belong to, or choose another storage.path',
};

/** Starts a node only if its options match those recorded in its directory, and updates that record. */
export class DirectoryGuard {
  readonly profile: Profile;
  readonly #dir: string;
  readonly #node: GuardedNode;
  /** The options of `joinCluster`. Undefined for a standalone server such as `raft start`. */
  readonly #settings: MemberSettings | undefined;
  readonly #warn: (message: string) => void;

  constructor(node: GuardedNode, settings: MemberSettings | undefined, warn: (message: string) => void) {
    this.#node = node;
    this.#settings = settings;
    this.#warn = warn;
    this.#dir = settings?.dir ?? node.config.storage.path;
    this.profile = settings === undefined ? serverProfileOf(node.config) : profileOf(settings, node.config);
  }

  async start(): Promise<void> {
    const isNew = this.#isNew();
    this.#checkPlace(isNew);
    await this.check();
    await this.#node.start();
    this.#markStore();
    if (isNew) this.record();
  }

  /** A member with a store of its own has no socket, so `raft --dir` would take a store beside a record for its stopped one. */
  #markStore(): void {
    const isUnused = this.#settings?.hasOwn?.storage === true;
    const isConcerned = isUnused ? readRecord(this.#dir) !== undefined : this.#keepsRecord();
    try {
      if (isConcerned) markStore(this.#dir, { isUnused });
    } catch (error) {
      const { message } = RaftError.from(error);
      this.#warn(`cannot update ${unusedMarkerOf(this.#dir)}, so back up with --endpoint instead of --dir: ${message}`);
    }
  }

  /** No new store is created where it would be lost. An existing one opens, because the member needs its data. */
  #checkPlace(isNew: boolean): void {
    const { path, type } = this.#node.config.storage;
    const problem = this.#hasDirectory() && type !== 'memory' ? problemOfPlace(this.#dir, path) : undefined;
    if (problem === undefined) return;
    if (isNew) throw new RaftError('RAFT_INVALID_CONFIG', problem);
    this.#warn(problem);
  }

  /** Rejects if this process must not run the directory's member. It writes nothing. */
  async check(): Promise<void> {
    if (this.#isNew() || !this.#hasDirectory()) return;
    const dir = this.#dir;
    const settings = this.#settings;
    const nextStep = settings === undefined ? nextSteps.server : nextSteps.application;
    const orOverride = `${nextStep}. If the change is intended, remove ${recordFileOf(dir)}, which holds no data`;
    if (settings === undefined) checkMachines({ dir }, orOverride);
    else checkMachines(settings);
    const recorded = readRecord(dir);
    const conflict = recorded && conflictWithRecord(recorded, this.profile, this.#node.access !== undefined);
    if (conflict) throw rejection(dir, conflict, orOverride);
    const wasAlone = recorded !== undefined && isAlone(recorded);
    if (settings === undefined || wasAlone || !isAlone(this.profile)) return;
    if ((await storedMembers(settings)) > 1) throw rejection(dir, needsPeers, nextStep);
  }

  /**
   * Writes the directory's record. For an existing store, call it once the member has caught up, which proves that the
   * settings fit its data and its cluster.
   */
  record(neededMachines: readonly string[] = []): void {
    if (!this.#keepsRecord()) return;
    try {
      writeRecord(this.#dir, { ...this.profile, neededMachines });
    } catch (error) {
      // Only warn, because a member must be able to start on a full disk.
      const { message } = RaftError.from(error);
      this.#warn(`cannot write ${recordFileOf(this.#dir)}, so wrong options may go unnoticed: ${message}`);
    }
  }

  #keepsRecord(): boolean {
    return this.#hasDirectory() && this.#node.config.storage.type !== 'memory';
  }

  #isNew(): boolean {
    const { type, path } = this.#node.config.storage;
    return type !== 'postgres' && storeTypesIn(path).length === 0;
  }

  /**
   * Whether the member has a data directory to check. With PostgreSQL or in-memory storage, a standalone server does
   * not use `storage.path`, which may then be read-only or belong to another program.
   */
  #hasDirectory(): boolean {
    if (this.#settings !== undefined) return this.#settings.hasOwn?.storage !== true;
    return !['postgres', 'memory'].includes(this.#node.config.storage.type);
  }
}

/** `path` is where the store is. */
function problemOfPlace(dir: string, path: string): string | undefined {
  // Only the store's path expands `${…}`.
  if (dir.includes('${') && path !== dir) {
    return `dir contains \${, so the store is in ${path}, while member.json and the socket are in ${dir}. Give ${path} as dir`;
  }
  if (!resolve(path).split(sep).includes('.next')) return undefined;
  const next = 'Give an absolute dir outside the project, and move any data there while the member is stopped';
  return `the next build of Next.js would delete the data in ${resolve(path)}. ${next}`;
}

async function storedMembers(settings: MemberSettings): Promise<number> {
  const { storage } = await storageOf(settings);
  try {
    return (await RaftNode.inspect(storage)).configuration.members.length;
  } catch (error) {
    if (RaftError.from(error).details.inUse === true) throw error;
    // Leave any other error to the node, which repairs or reports it when it starts.
    return 0;
  }
}
