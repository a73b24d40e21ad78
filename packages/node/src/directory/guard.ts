import { type ConfiguredNode, createStorage } from '@raft/config';
import { RaftError, RaftNode } from '@raft/core';
import { storeTypesIn } from '@raft/core/storage';
import { type MemberSettings, sourcesOf } from '../member/sources.js';
import { conflictWithRecord, isAlone, needsPeers } from './conflicts.js';
import { type Profile, profileOf } from './profile.js';
import { checkMachines, readRecord, recordFileOf, writeRecord } from './record.js';

/** Starts a node only if its options match those recorded in its directory, and updates that record. */
export class DirectoryGuard {
  readonly profile: Profile;
  readonly #node: Pick<ConfiguredNode, 'config' | 'access' | 'start'>;
  readonly #settings: MemberSettings;
  readonly #warn: (message: string) => void;

  constructor(
    node: Pick<ConfiguredNode, 'config' | 'access' | 'start'>,
    settings: MemberSettings,
    warn: (message: string) => void,
  ) {
    this.#node = node;
    this.#settings = settings;
    this.#warn = warn;
    this.profile = profileOf(settings, node.config);
  }

  async start(): Promise<void> {
    const { type, path } = this.#node.config.storage;
    const isNew = this.#settings.hasOwn?.storage === true || (type !== 'postgres' && storeTypesIn(path).length === 0);
    if (!isNew) await this.#check();
    await this.#node.start();
    if (isNew) this.record();
  }

  /**
   * Writes the directory's record. Call it once the member has caught up, which proves that the settings fit its data
   * and its cluster.
   */
  record(neededMachines: readonly string[] = []): void {
    if (this.#settings.hasOwn?.storage === true || this.#node.config.storage.type === 'memory') return;
    const { dir } = this.#settings;
    try {
      writeRecord(dir, { ...this.profile, neededMachines });
    } catch (error) {
      // Only warn, because a member must be able to start on a full disk.
      this.#warn(
        `cannot write ${recordFileOf(dir)}, so wrong options may go unnoticed: ${RaftError.from(error).message}`,
      );
    }
  }

  async #check(): Promise<void> {
    const { dir } = this.#settings;
    const rejection = (conflict: string, more = ''): RaftError =>
      new RaftError(
        'RAFT_INVALID_CONFIG',
        `the member in ${dir} ${conflict}. Nothing was changed. Give the options of that member, or another dir${more}`,
      );
    checkMachines(this.#settings);
    const recorded = readRecord(dir);
    const conflict = recorded && conflictWithRecord(recorded, this.profile, this.#node.access !== undefined);
    if (conflict)
      throw rejection(conflict, `. If the change is intended, remove ${recordFileOf(dir)}, which holds no data`);
    const wasAlone = recorded !== undefined && isAlone(recorded);
    if (isAlone(this.profile) && !wasAlone && (await this.#storedMembers()) > 1) throw rejection(needsPeers);
  }

  async #storedMembers(): Promise<number> {
    const { storage } = await createStorage(await sourcesOf(this.#settings));
    try {
      return (await RaftNode.inspect(storage)).configuration.members.length;
    } catch (error) {
      if (RaftError.from(error).details.inUse === true) throw error;
      // Leave any other error to the node, which repairs or reports it when it starts.
      return 0;
    }
  }
}
