import { RaftError, type StateMachine, type WatchBatch, type Watcher, type WatchOptions } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import { type Gate, type InstanceChecks, isMethod, shown, shownNumber } from '@raft/base/internal';
import type { IndexWaiter } from '../loop/applied-index.js';
import { Call } from '../loop/pending-calls.js';
import type { ContextWith } from '../shared/shared-parts.js';

type WatchParts = ContextWith<'applied' | 'calls'> & {
  readonly runner: { readonly instance: Pick<InstanceChecks, 'reading'> };
};

interface Taken {
  events: readonly unknown[];
  readonly through?: number;
  readonly index: number;
}

/** Every pending call needs a deadline, so a watch without progress reports renews its wait this often. */
const renewAfterMs = 3_600_000;

/** Waits until the state machine has events for the reader. Resolves with null at its deadline. */
class TakeCall extends Call<Taken | null> implements IndexWaiter {
  private isQueued = false;

  constructor(
    private readonly parts: WatchParts,
    private readonly take: () => ReturnType<Watcher['take']>,
    private readonly acceptsNone: boolean,
    private readonly idle: () => RaftError,
    private readonly gate: Gate | undefined,
    private readonly resume: () => void,
    resolve: (taken: Taken | null) => void,
    reject: (error: unknown) => void,
  ) {
    super(resolve, reject);
  }

  /**
   * Takes the watcher's events once `index` is applied. That happens between applies, so the events match the index
   * reported with them.
   */
  takeAt(index: number): void {
    if (this.isQueued || this.settled) return;
    this.isQueued = true;
    this.parts.applied.add(index, this);
  }

  reached(index: number): void {
    this.isQueued = false;
    try {
      if (this.gate?.admits() === false) {
        this.gate.wait(this.resume);
        return;
      }
      const { events, through } = this.take();
      if (through !== undefined) this.parts.calls.resolve(this, { events, through, index: through });
      else if (events.length > 0 || this.acceptsNone) this.parts.calls.resolve(this, { events, index });
    } catch (error) {
      this.parts.calls.reject(this, error);
    }
  }

  override timeoutError(): RaftError {
    this.resolve(null);
    return this.idle();
  }
}

/** Follows a state machine's events. `running` throws once the node has stopped. */
export function watchState<E>(
  running: () => WatchParts,
  query: unknown,
  { from: given, signal, progressIntervalMs, gate }: WatchOptions,
): AsyncGenerator<WatchBatch<E>> {
  const parts = running();
  const { replica, applied, calls, clock } = parts;
  const { stateMachine } = parts.options;
  let from = given ?? Math.max(applied.current, replica.restoredIndex) + 1;
  /**
   * True while the reader has given no `from` and has received no events. Such a reader has seen nothing that a restore
   * could have undone.
   */
  let isUnplaced = given === undefined;
  let watcher: Watcher | undefined;
  let call: TakeCall | undefined;
  let isClosed = false;
  let idleError: RaftError | undefined;
  /** The timeout error of an idle watch. No caller sees it, so one instance is enough. */
  const idle = (): RaftError => (idleError ??= new RaftError('RAFT_TIMEOUT', 'the watch had no events'));

  const checkRestore = (): void => {
    const { restoredIndex } = replica;
    if (restoredIndex === 0 || from > restoredIndex) return;
    if (!isUnplaced) throw precedesRestore(from, restoredIndex);
    from = restoredIndex + 1;
    watcher?.close();
    watcher = undefined;
  };

  const take = (): ReturnType<Watcher['take']> => {
    checkRestore();
    parts.runner.instance.reading();
    watcher ??= stateMachine.openWatch!(query, { from, notify: () => call?.takeAt(applied.current + 1) });
    const taken = watcher.take();
    if (taken.events.length > 0) isUnplaced = false;
    return taken;
  };

  /**
   * Continues the watch after backpressure. All waits share this one function, so that `gate` does not collect a new
   * callback for each wait that times out.
   */
  const resume = (): void => call?.takeAt(0);

  const next = (acceptsNone: boolean): Promise<Taken | null> =>
    new Promise((resolve, reject) => {
      running();
      call = new TakeCall(parts, take, acceptsNone, idle, gate, resume, resolve, reject);
      if (calls.open(call, progressIntervalMs ?? renewAfterMs, signal)) call.takeAt(0);
    });

  /**
   * Moves the events out of `taken`, because the suspended generator would otherwise keep them in memory. The caller
   * asserts their type.
   */
  const batchOf = (taken: Taken): WatchBatch<E> => {
    const events = taken.events as readonly E[];
    taken.events = [];
    return { events, index: Math.max(from - 1, taken.index) };
  };

  async function* follow(): AsyncGenerator<WatchBatch<E>> {
    checkWatch(stateMachine, from, progressIntervalMs);
    try {
      for (let reportsProgress = progressIntervalMs === 1; !isClosed;) {
        const taken: Taken | null = await next(reportsProgress);
        if (taken !== null && (taken.events.length > 0 || reportsProgress)) {
          yield batchOf(taken);
        }
        reportsProgress = taken === null && progressIntervalMs !== undefined;
        // A reader that catches up must not starve the event loop.
        if (taken?.through !== undefined) await new Promise<void>((resolve) => clock.defer(resolve));
      }
    } finally {
      watcher?.close();
    }
  }

  const batches = follow();
  const finish = batches.return.bind(batches);
  // A generator would queue `return` behind a pending `next`, which may wait forever.
  batches.return = (value) => {
    isClosed = true;
    if (call !== undefined) calls.resolve(call, null);
    return finish(value);
  };
  return batches;
}

function precedesRestore(revision: number, restoredIndex: number): RaftError {
  const message = `index ${revision} belongs to a lost cluster: this one was restored or recovered at ${restoredIndex}, and changes may have been undone. Read the current state, and continue from its index`;
  return new RaftError('RAFT_COMPACTED', message, { details: { revision, oldestRevision: restoredIndex + 1 } });
}

function checkWatch(machine: Pick<StateMachine, 'openWatch'>, from: number, progressIntervalMs = 1): void {
  if (!isMethod(machine.openWatch)) {
    const message = 'the state machine cannot be watched: give it an openWatch method, or follow changes() instead';
    throw new RaftError('RAFT_INVALID_COMMAND', message);
  }
  if (!Number.isSafeInteger(from) || from < 0) {
    throw invalidArgument(`from ${shownNumber(from)} must be the index of an entry, an integer`);
  }
  if (!(Number.isFinite(progressIntervalMs) && progressIntervalMs > 0)) {
    throw invalidArgument(`the progress interval must be a positive number, not ${shown(progressIntervalMs)}`);
  }
}
