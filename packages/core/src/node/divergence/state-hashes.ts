import { crc32 } from 'node:zlib';
import { type EntryBlock, EntryType, type LogEntry } from '../../contracts/entry-block.js';
import type { StateMachine } from '../../contracts/state-machine.js';
import { isMethod } from '../../util/optional-methods.js';
import { digestOf } from '../config/machine-values.js';
import type { StateHash } from '../loop/peer-payloads.js';

/** All members hash their state every this many entries. */
const spacing = 128;
/** How many recent state hashes are kept, for comparison with members that lag slightly. */
const remembered = 512;

/** Hashes the applied log and state, at the same indexes on every member. */
export class StateHashes {
  private readonly recent = new Map<number, StateHash>();
  /** The hashes that `current` has made between the regular indexes. */
  private readonly partial = new Map<number, StateHash>();
  private checksum = 0;
  /** Whether the checksum covers all entries since the last hash. */
  private isComplete = false;
  private due = spacing;

  constructor(
    private readonly stateMachine: Pick<StateMachine, 'digest'>,
    private readonly reached: (stateHash: StateHash) => void,
    private readonly partDigests: () => StateHash['parts'] = () => undefined,
    private readonly callDigest: <T>(read: () => T) => T = (read) => read(),
  ) {}

  /** The index of the next hash. A batch of applies must not cross it. */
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
    return this.recent.get(index) ?? this.partial.get(index);
  }

  /**
   * The hash of the current state, which is at `index`. Between the regular indexes it has only the digest, and its
   * `log` is empty.
   */
  current(index: number): StateHash | undefined {
    if (index % spacing !== 0 && !this.partial.has(index) && isMethod(this.stateMachine.digest)) {
      this.partial.set(index, { index, log: '', ...this.digests(), result: 0 });
      if (this.partial.size > remembered) this.partial.delete(this.partial.keys().next().value!);
    }
    return this.at(index);
  }

  /** These entries are about to be applied. They are hashed now, because the state machine may change their bytes. */
  applying(block: EntryBlock, first: number, last: number): void {
    this.checksum = crc32(block.payload(first, last), this.checksum);
  }

  /** The entries up to `last` were applied, and `result` is the result of `last`. */
  applied(last: LogEntry, result: unknown): void {
    if (last.index < this.due) return;
    if (this.isComplete) this.remember(last, result);
    this.startAt(last.index);
  }

  private digests(): Pick<StateHash, 'state' | 'parts'> {
    return this.callDigest(() => {
      const state = digestOf(this.stateMachine) ?? '';
      const parts = state === '' ? this.partDigests() : undefined;
      return parts === undefined ? { state } : { state, parts };
    });
  }

  private remember({ index, term, type }: LogEntry, result: unknown): void {
    const stateHash = {
      index,
      log: `${term}/${this.checksum}`,
      ...this.digests(),
      result: type === EntryType.normal ? checksumOf(result) : 0,
    };
    this.recent.set(index, stateHash);
    this.recent.delete(index - spacing * remembered);
    this.reached(stateHash);
  }
}

function checksumOf(result: unknown): number {
  try {
    return crc32(JSON.stringify(result) ?? '');
  } catch {
    return 0;
  }
}
