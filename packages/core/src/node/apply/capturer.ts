import { RaftError } from '../../contracts/errors.js';
import type { StateMachine } from '../../contracts/state-machine.js';
import { markCheckpoint } from '../../disk/checkpoint.js';
import { joinState, startStream } from '../../disk/snapshot-format.js';
import type { Sessions } from '../../sessions/sessions.js';
import { isMethod } from '../../util/optional-methods.js';
import { isPromiseLike } from '../../util/promise-like.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { SnapshotMethodError } from './machine-errors.js';

/**
 * How long a restore waits for the state machine's snapshot streams to close. Without a limit, a stream that hangs
 * would keep this member from ever catching up.
 */
const closeWithinMs = 30_000;

/** The replicated state, taken between two applies so that it can be written as a snapshot. */
export interface Capture {
  readonly index: number;
  readonly term: number;
  readonly clusterTime: number;
  readonly stream: AsyncIterable<Uint8Array>;
  /** Set only for a checkpoint: the size of the state, which stays in the state machine's own storage. */
  readonly stateBytes?: number;
  /** Closes the state machine's stream, also when `stream` was never read. */
  close(): Promise<unknown>;
}

export type Position = Pick<Capture, 'index' | 'term' | 'clusterTime'>;

export interface CapturerParts extends Pick<ContextWith<'machineCalls'>, 'clock' | 'logger' | 'machineCalls'> {
  readonly stateMachine: Pick<StateMachine, 'snapshot' | 'lastApplied' | 'persistThrough'>;
  readonly sessions: Pick<Sessions<unknown>, 'pieces' | 'keepsEvicted'>;
  readonly runner: { readonly version: number };
}

/** Captures the sessions and the state machine. The applier calls it between two applies. */
export class Capturer {
  /** Rejects the pending wait for the state machine's `snapshot()`; null until there has been such a wait. */
  abandon: (() => void) | null = null;
  /** Ends the wait of `closeStreams`. */
  stopWaiting: (() => void) | null = null;
  /** The open streams of a persistent state machine, each as the function that closes it. */
  private readonly open = new Set<Capture['close']>();

  constructor(private readonly parts: CapturerParts) {}

  async snapshot(position: Position): Promise<Capture> {
    const { stateMachine, runner, machineCalls } = this.parts;
    const { version } = runner;
    const isPersistent = isMethod(stateMachine.lastApplied);
    const context = isPersistent ? { version, index: position.index } : { version };
    const fail = (error: unknown): never => {
      throw error instanceof RaftError ? error : new SnapshotMethodError(position.index, error);
    };
    let chunks: AsyncIterator<Uint8Array>;
    try {
      chunks = startStream(await this.unlessAbandoned(stateMachine.snapshot(context)))[Symbol.asyncIterator]();
    } catch (error) {
      return fail(error);
    }
    const close = async (): Promise<unknown> => chunks.return?.().finally(() => this.open.delete(close));
    const next = async (): Promise<IteratorResult<Uint8Array>> => {
      const result = await machineCalls.track('stream', chunks.next()).catch(fail);
      if (result.done === true) this.open.delete(close);
      return result;
    };
    if (isPersistent) this.open.add(close);
    return { ...position, stream: this.withSessions({ [Symbol.asyncIterator]: () => ({ next }) }), close };
  }

  /**
   * Captures a checkpoint: the state machine syncs its own storage, and the stream omits its state. A failure must stop
   * the node, because after a failed sync a second one can succeed although the data are lost.
   */
  async checkpoint(position: Position): Promise<Capture> {
    const { stateMachine, machineCalls } = this.parts;
    const { index } = position;
    try {
      const stateBytes = (await machineCalls.track('persistThrough', stateMachine.persistThrough!(index)))?.bytes;
      const lastApplied = await stateMachine.lastApplied!();
      if (lastApplied !== index) throw new Error(`lastApplied is ${lastApplied} afterwards`);
      if (!Number.isFinite(stateBytes) || stateBytes < 0) {
        throw new Error('it must return { bytes }, the size of the state');
      }
      return { ...position, stream: markCheckpoint(this.withSessions([])), stateBytes, close: async () => {} };
    } catch (cause) {
      const what = `persistThrough(${index}) of the state machine failed: ${RaftError.from(cause).message}`;
      const next = 'The node has stopped and kept its log: see docs/guides/database.md#a-sync-has-failed';
      throw new RaftError('RAFT_STATE_MACHINE_FAILED', `${what}. ${next}`, { cause, details: { index } });
    }
  }

  /**
   * Closes the open snapshot streams of a persistent state machine. Call it before `restore`, which replaces the files
   * that they may be reading. The snapshots that they feed are discarded anyway.
   */
  async closeStreams(): Promise<void> {
    const { clock, logger } = this.parts;
    if (this.open.size === 0) return;
    const timer = clock.setTimer(() => {
      logger.warn(
        { waitedMs: closeWithinMs },
        "the stream of the state machine's snapshot does not close; restoring anyway",
      );
      this.stopWaiting?.();
    }, closeWithinMs);
    await new Promise<void>((resolve) => {
      this.stopWaiting = resolve;
      void Promise.allSettled([...this.open].map((close) => close())).then(() => resolve());
    });
    timer.cancel();
    this.open.clear();
  }

  private withSessions(machine: Parameters<typeof joinState>[1]): AsyncIterable<Uint8Array> {
    const { sessions, runner, clock } = this.parts;
    const turn = (): Promise<void> => new Promise((resolve) => clock.defer(resolve));
    return joinState(sessions.pieces(), machine, turn, sessions.keepsEvicted, runner.version);
  }

  private unlessAbandoned<T>(value: T | Promise<T>): T | Promise<T> {
    if (!isPromiseLike(value)) return value;
    return new Promise<T>((resolve, reject) => {
      this.abandon = () => reject(new RaftError('RAFT_STOPPED', 'the node is stopping'));
      this.parts.machineCalls.track('snapshot', value).then(resolve, reject);
    });
  }
}
