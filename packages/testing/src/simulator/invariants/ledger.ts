import type { Configuration } from '@raft/core';
import type { BlockRecord, SnapshotRecord } from '../disk/records.js';

/** What the ledger needs of the world. */
interface LedgerContext {
  readonly options: { readonly application: { readonly snapshotsMayDiffer?: boolean } };
  readonly hosts: readonly { readonly disk: { readonly hasLostAnswers: boolean } }[];
  violate(invariant: string, message: string): void;
}

interface EntrySeen {
  readonly checksum: number;
  readonly isConfiguration: boolean;
  readonly previousTerm: number;
}

interface Committed {
  readonly index: number;
  readonly term: number;
  /** The term of the leader that committed it. */
  readonly inTerm: number;
}

/** The global record of every entry, commit, apply and leader observed in the cluster. */
export class Ledger {
  /** By index and term. */
  private readonly entries = new Map<number, EntrySeen>();
  private readonly checkedBlocks = new WeakMap<BlockRecord, number | undefined>();
  /** In order; the first is the position before the log. The indexes have one gap, after a restore or recovery. */
  private readonly committed: Committed[] = [{ index: 0, term: 0, inTerm: 0 }];
  /** The size of that gap, and the index after it. */
  private jump = { size: 0, to: Number.POSITIVE_INFINITY };
  /** The last index of the cluster that this one is made from; null if there was none. */
  private lostUpTo: number | null = null;
  private readonly leaders = new Map<number, string>();
  /** The last term that had a leader. */
  newestTerm = 0;
  private readonly chains = new Map<number, number>();
  private readonly commandIndexes = new Map<number, number>();
  private readonly definitelyFailed = new Set<number>();
  /** The committed configurations, by index. */
  readonly configurations = new Map<number, Configuration>();
  private readonly snapshotChecksums = new Map<number, number>();
  private readonly checkpointChecksums = new Map<number, number>();
  /** The terms of a recovered cluster are too large to share one number with an index. */
  private readonly termNumbers = new Map<number, number>();

  constructor(private readonly world: LedgerContext) {}

  /** Inherits a lost cluster's committed entries up to `last`. The recovered cluster must have exactly those. */
  inherit(old: Ledger, last: number): void {
    this.lostUpTo = old.lastCommitted;
    for (const entry of old.committed.slice(1, last + 1)) this.committed.push(entry);
    for (const [command, index] of old.commandIndexes) if (index <= last) this.commandIndexes.set(command, index);
    for (const [index, chain] of old.chains) if (index <= last) this.chains.set(index, chain);
    for (const [index, sum] of old.snapshotChecksums) if (index <= last) this.snapshotChecksums.set(index, sum);
  }

  get lastCommitted(): number {
    return this.committed.at(-1)!.index;
  }

  termCommittedAt(index: number): number | undefined {
    return this.committed[this.positionOf(index)]?.term;
  }

  /** Counts the entries up to `index`, without the gap. -1 within the gap. */
  private positionOf(index: number): number {
    const { size, to } = this.jump;
    if (index >= to) return index - size;
    return index < to - size ? index : -1;
  }

  /** The index at which a command was applied. */
  indexOfCommand(id: number): number | undefined {
    return this.commandIndexes.get(id);
  }

  /** Records a leader, and checks that there is one per term (§5.2). */
  leads(id: string, term: number): void {
    const known = this.leaders.get(term);
    this.newestTerm = Math.max(this.newestTerm, term);
    const hasJumped = this.jump.size > 0 && this.jump.to > (this.lostUpTo ?? 0);
    if (this.lostUpTo !== null && !hasJumped) {
      this.world.violate('indexes are new', `${id} leads with indexes that the lost cluster has used`);
    }
    if (known === undefined) this.leaders.set(term, id);
    else if (known !== id) this.world.violate('election safety', `${known} and ${id} both lead in term ${term}`);
  }

  leaderOf(term: number): string | undefined {
    return this.leaders.get(term);
  }

  /**
   * Records entries seen in a log or message after an entry of `previousTerm`. Equal index and term imply an equal
   * entry and previous term, and by induction an equal log (§5.3). `previousTerm` is undefined if the previous entry
   * was corrupt.
   */
  seen(block: BlockRecord, previousTerm: number | undefined, where: string): void {
    if (this.checkedBlocks.has(block) && this.checkedBlocks.get(block) === previousTerm) return;
    this.checkedBlocks.set(block, previousTerm);
    for (let i = 0; i < block.entries.length; i++) {
      const index = block.first + i;
      const key = this.keyOf(index, block.term);
      const before = i === 0 ? previousTerm : block.term;
      const known = this.entries.get(key);
      const isConfiguration = block.configurations.includes(index);
      if (known === undefined) {
        const checksum = block.entries[i]!;
        if (before !== undefined) this.entries.set(key, { checksum, previousTerm: before, isConfiguration });
      } else if (known.checksum !== block.entries[i] || (before !== undefined && known.previousTerm !== before)) {
        const what = `entry ${index} of term ${block.term} ${where} differs from the one seen before`;
        this.world.violate('log matching', what);
      }
    }
  }

  private keyOf(index: number, term: number): number {
    if (!this.termNumbers.has(term)) this.termNumbers.set(term, this.termNumbers.size);
    // No term has entries that far apart.
    return (index % 2 ** 30) * 2 ** 22 + this.termNumbers.get(term)!;
  }

  /** Whether the entry is a configuration; undefined if it was never seen. */
  isConfiguration(index: number, term: number): boolean | undefined {
    return this.entries.get(this.keyOf(index, term))?.isConfiguration;
  }

  /** Records that a node considers `index` with `term` committed. Returns true if it is the first. */
  commit(id: string, index: number, term: number, inTerm: number, byLeader: boolean): boolean {
    const known = this.committed[this.positionOf(index)];
    if (known !== undefined) {
      if (known.term === term) return false;
      const what = `${id} considers entry ${index} of term ${term} committed, but term ${known.term} was committed there`;
      this.world.violate('committed never changes', what);
      return false;
    }
    // The first node of a restored or recovered cluster commits what it has inherited, and jumps, before it is elected.
    const isInheriting = this.lostUpTo !== null && this.newestTerm === 0;
    if (isInheriting && index > this.lastCommitted + 1) this.jump = { size: index - this.lastCommitted - 1, to: index };
    if (!byLeader && !isInheriting) {
      this.world.violate(
        'leaders commit',
        `${id} considers entry ${index} committed before any leader has committed it`,
      );
    }
    this.committed.push({ index, term, inTerm });
    return true;
  }

  /** The last position that was committed in a term before `term`. */
  lastCommittedBefore(term: number): { readonly index: number; readonly term: number } {
    return this.committed.findLast(({ index, inTerm }) => index === 0 || inTerm < term)!;
  }

  /** The state after `index` is the same wherever it is reached. */
  state(id: string, index: number, chain: number, how: string): void {
    const known = this.chains.get(index);
    if (known === undefined) this.chains.set(index, chain);
    else if (known !== chain) {
      this.world.violate(
        'state machine safety',
        `the state of ${id} at entry ${index} (${how}) differs from another node's`,
      );
    }
  }

  /** A command was applied: once, at one index. */
  command(id: string, command: number, index: number): void {
    const known = this.commandIndexes.get(command);
    if (known === undefined) this.commandIndexes.set(command, index);
    else if (known !== index) {
      this.world.violate(
        'no duplicate',
        `${id} applied command ${command} at ${index}, and it was applied at ${known}`,
      );
    }
    if (this.definitelyFailed.has(command)) {
      this.world.violate('failed means not done', `command ${command} was reported as failed and applied at ${index}`);
    }
  }

  /** A client was told that the command has no effect, and gives it up. */
  failed(command: number): void {
    this.definitelyFailed.add(command);
    this.notDone(command);
  }

  /** A client was told that the command has had no effect so far. */
  notDone(command: number): void {
    const index = this.commandIndexes.get(command);
    if (index === undefined) return;
    this.world.violate('failed means not done', `command ${command} was reported as failed, but is entry ${index}`);
  }

  /** A snapshot's record: of committed entries, and the same bytes for the same index. */
  snapshot(id: string, { index, term, checksum, configurationIndex, isCheckpoint }: SnapshotRecord): void {
    if (configurationIndex > index) {
      const what = `${id} keeps a snapshot at ${index} with the configuration of entry ${configurationIndex}`;
      this.world.violate('snapshots are committed', what);
    }
    if (this.termCommittedAt(index) !== term) {
      this.world.violate(
        'snapshots are committed',
        `${id} keeps a snapshot at ${index}/${term}, which is not committed`,
      );
    }
    if (this.world.options.application.snapshotsMayDiffer === true) return;
    const checksums = isCheckpoint === true ? this.checkpointChecksums : this.snapshotChecksums;
    const known = checksums.get(index);
    if (known === undefined) checksums.set(index, checksum);
    else if (known !== checksum && !this.world.hosts.some(({ disk }) => disk.hasLostAnswers)) {
      this.world.violate('snapshots are equal', `the snapshot of ${id} at ${index} differs from another node's`);
    }
  }
}
