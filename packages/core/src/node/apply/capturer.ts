import { RaftError, type StateMachine } from '@raft/base';
import { hasConcurrentSnapshot, type InstanceChecks, isMethod, isPromiseLike, startStream } from '@raft/base/internal';
import { markCheckpoint } from '../../disk/checkpoint.js';
import { joinState } from '../../disk/snapshot-format.js';
import type { Sessions } from '../../sessions/sessions.js';
import { chunksOf } from '../../util/chunks.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { SnapshotMethodError } from './machine-errors.js';

/**
 * How long a restore waits for the state machine's snapshot streams to close. Without a limit, a stream that hangs
 * would keep this member from ever catching up.
 */
const closeWithinMs = 30_000;
/** A stream that is read into memory is copied in chunks of this size, and the event loop gets a turn after each. */
const readAheadBytes = 64 * 1024;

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
  /** Set if no entry may be applied while `stream` is read. It resolves when the stream has ended or is closed. */
  readonly released?: Promise<void> | undefined;
}

export type Position = Pick<Capture, 'index' | 'term' | 'clusterTime'>;

export interface CapturerParts extends Pick<ContextWith<'machineCalls'>, 'clock' | 'logger' | 'machineCalls'> {
  readonly stateMachine: Pick<
    StateMachine,
    'snapshot' | 'concurrentSnapshot' | 'lastApplied' | 'persistThrough' | 'raftHooks'
  >;
  readonly sessions: Pick<Sessions<unknown>, 'pieces' | 'keepsEvicted'>;
  readonly runner: { readonly version: number; readonly instance: Pick<InstanceChecks, 'reading'> };
}

/** Captures the sessions and the state machine. The applier calls it between two applies. */
export class Capturer {
  /** Rejects the pending wait for the state machine's `snapshot()`; null until there has been such a wait. */
  abandon: (() => void) | null = null;
  /** Ends the wait of `closeStreams`, or for the release of a capture. */
  private stopWaiting: (() => void) | null = null;
  /** Counts the parts that were read into memory, so that a stop can tell a slow snapshot from one that hangs. */
  partsReadAhead = 0;
  private isStopped = false;
  /** The open streams of a persistent state machine, each as the function that closes it. */
  private readonly open = new Set<Capture['close']>();

  constructor(private readonly parts: CapturerParts) {
    parts.stateMachine.raftHooks?.parts?.useReadAhead?.((stream) => this.readAhead(stream));
  }

  async snapshot(position: Position): Promise<Capture> {
    const { stateMachine, runner, machineCalls } = this.parts;
    const { version } = runner;
    runner.instance.reading();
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
    let release = (): void => {};
    const released = hasConcurrentSnapshot(stateMachine)
      ? undefined
      : new Promise<void>((resolve) => {
          release = resolve;
        });
    const close = async (): Promise<unknown> => {
      // The snapshot is discarded, and a generator that hangs never closes. So commands do not wait for it.
      release();
      return chunks.return?.().finally(() => this.open.delete(close));
    };
    // A stream that holds up commands is watched like the call of `snapshot`.
    const kind = released === undefined ? 'stream' : 'snapshot';
    const next = async (): Promise<IteratorResult<Uint8Array>> => {
      const result = await machineCalls.track(kind, chunks.next()).catch(fail);
      if (result.done !== true) return result;
      this.open.delete(close);
      release();
      return result;
    };
    if (isPersistent) this.open.add(close);
    if (released !== undefined) this.stopWaiting = release;
    const stream = this.withSessions({ [Symbol.asyncIterator]: () => ({ next }) });
    return { ...position, stream, close, released };
  }

  /** Ends every wait but that for a call of the state machine. */
  stop(): void {
    this.isStopped = true;
    this.stopWaiting?.();
  }

  private async readAhead(stream: AsyncIterable<Uint8Array>): Promise<readonly Uint8Array[]> {
    const chunks: Uint8Array[] = [];
    for await (const chunk of chunksOf(this.counted(stream), readAheadBytes)) {
      chunks.push(chunk);
      await new Promise<void>((resolve) => this.parts.clock.defer(resolve));
    }
    return chunks;
  }

  private async *counted(stream: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const part of stream) {
      if (this.isStopped) throw new RaftError('RAFT_STOPPED', 'the node is stopping');
      this.partsReadAhead++;
      yield part;
    }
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
