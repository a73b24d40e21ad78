import { crc32 } from 'node:zlib';
import { type EntryBlock, EntryType, type LogEntry, type StateMachine } from '@raft/base';
import { digestOf, isMethod } from '@raft/base/internal';
import type { StateHash } from '../loop/peer-payloads.js';
import { DigestSchedule } from './digest-schedule.js';

/** The regular indexes, at which members may hash their state, are this many entries apart. */
const spacing = 128;
/** How many recent state hashes are kept, for comparison with members that lag slightly. */
const remembered = 512;

/** Hashes the applied log and state, at the regular indexes that `DigestSchedule` chooses. */
export class StateHashes {
  /** By regular index, its hash or, if that was skipped, the last one that was due. */
  private readonly recent = new Map<number, StateHash>();
  /** The hashes that `current` has made between the regular indexes. */
  private readonly partial = new Map<number, StateHash>();
  private checksum = 0;
  /** Whether the checksum covers all entries since the last hash. */
  private isComplete = false;
  private due = spacing;
  /** The last hash that was due. */
  private latest: StateHash | undefined;
  /** The latest regular index that got no hash. `current` can still make it while the state is at that index. */
  private skipped: Omit<StateHash, 'state'> | undefined;
  /** Of the last applied entry. */
  private clusterTime = 0;

  constructor(
    private readonly stateMachine: Pick<StateMachine, 'digest'>,
    private readonly reached: (stateHash: StateHash) => void,
    private readonly partDigests: () => StateHash['parts'] = () => undefined,
    private readonly callDigest: <T>(read: () => T) => T = (read) => read(),
    readonly schedule = new DigestSchedule({ now: () => 0 }),
  ) {}

  /** The next regular index. A batch of applies must not cross it. */
  get next(): number {
    return this.due;
  }

  /** Restarts hashing after `index`. `ahead`: the state machine is already past that index. */
  startAt(index: number, ahead = false): void {
    this.due = (Math.floor(index / spacing) + 1) * spacing;
    this.checksum = 0;
    this.isComplete = index % spacing === 0 && !ahead;
  }

  at(index: number): StateHash | undefined {
    const stateHash = this.recent.get(index);
    return stateHash?.index === index ? stateHash : this.partial.get(index);
  }

  /** If this member has skipped the hash at `index`, the last one that it made before. */
  inPlaceOf(index: number): StateHash | undefined {
    const stateHash = this.recent.get(index);
    return stateHash?.index === index ? undefined : stateHash;
  }

  /** How long the current state must have stayed unchanged before a follower compares it. */
  get idleDelayMs(): number {
    return this.schedule.idleDelayMs(this.clusterTime);
  }

  /**
   * The hash of the current state, which is at `index`. Between the regular indexes it has only the digest, and its
   * `log` is empty.
   */
  current(index: number): StateHash | undefined {
    if (this.at(index) !== undefined) return this.at(index);
    if (this.skipped?.index === index) {
      this.remember(this.skipped);
    } else if (index % spacing !== 0 && isMethod(this.stateMachine.digest)) {
      this.partial.set(index, { index, log: '', ...this.digests(), result: 0 });
      if (this.partial.size > remembered) this.partial.delete(this.partial.keys().next().value!);
    }
    this.schedule.hashedIdleState(this.clusterTime);
    return this.at(index);
  }

  /** These entries are about to be applied. They are hashed now, because the state machine may change their bytes. */
  applying(block: EntryBlock, first: number, last: number): void {
    this.checksum = crc32(block.payload(first, last), this.checksum);
  }

  /** The entries up to `last` were applied, and `result` is the result of `last`. */
  applied(last: LogEntry, result: unknown): void {
    this.clusterTime = last.clusterTime;
    if (last.index < this.due) return;
    if (this.isComplete) this.hashOrSkip(last, result);
    this.startAt(last.index);
  }

  private digests(): Pick<StateHash, 'state' | 'parts'> {
    const read = (): Pick<StateHash, 'state' | 'parts'> => {
      const state = digestOf(this.stateMachine) ?? '';
      const parts = state === '' ? this.partDigests() : undefined;
      return parts === undefined ? { state } : { state, parts };
    };
    return this.callDigest(() => this.schedule.measure(read));
  }

  private hashOrSkip({ index, term, type, clusterTime }: LogEntry, result: unknown): void {
    const ofLog = {
      index,
      log: `${term}/${this.checksum}`,
      result: type === EntryType.normal ? checksumOf(result) : 0,
    };
    this.recent.delete(index - spacing * remembered);
    if (this.schedule.advance(clusterTime)) {
      this.latest = this.remember(ofLog);
      this.reached(this.latest);
    } else {
      this.skipped = ofLog;
      if (this.latest !== undefined) this.recent.set(index, this.latest);
    }
  }

  private remember({ index, log, result }: Omit<StateHash, 'state'>): StateHash {
    const stateHash = { index, log, ...this.digests(), result };
    this.recent.set(index, stateHash);
    return stateHash;
  }
}

function checksumOf(result: unknown): number {
  try {
    return crc32(JSON.stringify(result) ?? '');
  } catch {
    return 0;
  }
}
