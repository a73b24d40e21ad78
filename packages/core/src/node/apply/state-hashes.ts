import { crc32 } from 'node:zlib';
import { type EntryBlock, EntryType, type LogEntry } from '../../contracts/entry-block.js';
import type { StateMachine } from '../../contracts/state-machine.js';

/** Every so many entries, all members look at what they have. */
const spacing = 128;
/** Checkpoints that are remembered, for those who are a little behind. */
const remembered = 512;

/** What a member had when it had applied the entry at `index`: the same everywhere, or something is wrong. */
export interface StateHash {
  readonly index: number;
  /** Term of the entry, and a checksum of all entries since the checkpoint before. */
  readonly log: string;
  /** What `StateMachine.digest` gave; empty where there is none. */
  readonly state: string;
  /** A checksum of what `apply` gave for this very entry. */
  readonly result: number;
}

/** Sums up what is applied, at the same entries on every member. */
export class StateHashes {
  private readonly recent = new Map<number, StateHash>();
  private checksum = 0;
  /** The checksum covers everything since the last checkpoint. */
  private isComplete = false;
  private due = spacing;

  constructor(
    private readonly stateMachine: Pick<StateMachine, 'digest'>,
    private readonly reached: (checkpoint: StateHash) => void,
  ) {}

  /** The entry of the next checkpoint: entries after it must not be applied in one go with those before. */
  get next(): number {
    return this.due;
  }

  /** The state now is that after `index`, however it came about; unless the state machine is `ahead` of that. */
  startAt(index: number, ahead = false): void {
    this.due = (Math.floor(index / spacing) + 1) * spacing;
    this.checksum = 0;
    this.isComplete = index % spacing === 0 && !ahead;
  }

  at(index: number): StateHash | undefined {
    return this.recent.get(index);
  }

  /** These entries are about to be applied. They are hashed now, because the state machine may change their bytes. */
  applying(block: EntryBlock, first: number, last: number): void {
    this.checksum = crc32(block.payload(first, last), this.checksum);
  }

  /** The entries up to `last` were applied, and `result` is what that one gave. */
  applied(last: LogEntry, result: unknown): void {
    if (last.index < this.due) return;
    if (this.isComplete) this.remember(last, result);
    this.startAt(last.index);
  }

  private remember({ index, term, type }: LogEntry, result: unknown): void {
    const checkpoint = {
      index,
      log: `${term}/${this.checksum}`,
      state: String(this.stateMachine.digest?.() ?? ''),
      result: type === EntryType.normal ? checksumOf(result) : 0,
    };
    this.recent.set(index, checkpoint);
    this.recent.delete(index - spacing * remembered);
    this.reached(checkpoint);
  }
}

function checksumOf(result: unknown): number {
  try {
    return crc32(JSON.stringify(result) ?? '');
  } catch {
    return 0;
  }
}
