import type { ConsensusMessage, EntryBlock } from '@raft/base';
import { seededRandom } from '../../../../../tooling/vitest/random.ts';
import { Replica } from '../../../src/consensus/replica.js';
import type { ProposeOutcome } from '../../../src/consensus/rules/replication.js';
import type { Effects, HardState } from '../../../src/consensus/state/effects.js';
import type { Time } from '../../../src/consensus/state/options.js';
import { parseBootId } from '../../../src/consensus/state/peer-identity.js';
import { VirtualDisk } from './disk.js';
import { command, logOf } from './logs.js';
import { defaultOptions, type TestOptions } from './options.js';

export interface SoloOptions {
  readonly id?: string;
  readonly voters?: readonly string[];
  readonly learners?: readonly string[];
  /** The log: the term of each entry, or the blocks themselves. */
  readonly log?: readonly number[] | readonly EntryBlock[];
  readonly term?: number;
  readonly vote?: string | null;
  readonly options?: TestOptions;
}

export interface Sent {
  readonly to: string;
  readonly message: ConsensusMessage;
}

/** One replica by itself, whose messages and writes a test sees one by one. Its writes wait for `sync`. */
export class Solo {
  replica!: Replica;
  readonly disk: VirtualDisk;
  now = 0;
  /** The effects of the last input. */
  last!: Effects;

  constructor(private readonly shape: SoloOptions = {}) {
    const { voters = ['a', 'b', 'c'], learners = [], log = [1], vote = null } = shape;
    const blocks = typeof log[0] === 'number' ? logOf(log as number[], { voters, learners }) : (log as EntryBlock[]);
    const hardState: HardState = { term: shape.term ?? blocks.at(-1)?.term ?? 0, vote };
    this.disk = new VirtualDisk({ hardState, snapshot: null, start: { index: 0, term: 0 }, blocks: [...blocks] });
    this.restart();
    // A new node has not promised any leader to withhold its vote.
    this.replica.stickyUntil = Number.NEGATIVE_INFINITY;
  }

  get time(): Time {
    return { now: this.now, wall: 0 };
  }

  /** The power fails: what was not synced is lost. */
  restart(): void {
    const { id = 'a', options } = this.shape;
    this.disk.pending = null;
    const { hardState, log } = this.disk.restore();
    const all = { ...defaultOptions, ...options, nodeId: id, random: seededRandom(7) };
    this.replica = new Replica(all, log, hardState, this.time);
    this.last = this.replica.drain();
  }

  /** Applies an input; returns the messages sent at once. */
  give(input: (replica: Replica, time: Time) => unknown): readonly Sent[] {
    input(this.replica, this.time);
    const sent: Sent[] = [];
    do {
      this.last = this.replica.drain();
      if (this.last.write !== null) this.disk.submit(this.last.write);
      for (const { to, message } of this.last.messages) sent.push({ to, message });
    } while (this.last.again);
    return sent;
  }

  receive(from: string, message: ConsensusMessage): readonly Sent[] {
    return this.give((replica, time) => replica.receive(parseBootId(from, ''), message, time));
  }

  /** Delivers a message, completes all writes, and returns the responses. */
  answer(from: string, message: ConsensusMessage): readonly Sent[] {
    return [...this.receive(from, message), ...this.syncAll()];
  }

  /** Completes the pending write; returns the messages that this releases. */
  sync(): readonly Sent[] {
    const { id } = this.disk.complete();
    return this.give((replica, time) => replica.persisted(id, time));
  }

  syncAll(): readonly Sent[] {
    const sent: Sent[] = [];
    while (this.disk.pending !== null) sent.push(...this.sync());
    return sent;
  }

  tick(): readonly Sent[] {
    return this.give((replica, time) => replica.tick(time));
  }

  /** The election timeout passes. */
  timeOut(): readonly Sent[] {
    this.now = Math.max(this.now, this.replica.electionDeadline);
    return this.tick();
  }

  propose(...texts: readonly string[]): ProposeOutcome {
    let outcome: ProposeOutcome | undefined;
    this.give((replica, time) => {
      outcome = replica.propose(texts.map(command), time);
    });
    return outcome!;
  }

  /** Gets the replica elected by the votes of `voters`, and makes everything durable. Returns what it then sends. */
  lead(...voters: readonly string[]): readonly Sent[] {
    this.timeOut();
    const { term } = this.replica;
    for (const id of voters) this.receive(id, { type: 'voteResponse', term: term + 1, preVote: true, granted: true });
    this.syncAll();
    const sent = voters.flatMap((id) =>
      this.receive(id, { type: 'voteResponse', term: this.replica.term, preVote: false, granted: true }),
    );
    return [...sent, ...this.syncAll()];
  }
}
