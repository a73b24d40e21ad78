import { RaftError } from '@raft/base';
import { type InstanceChecks, isMethod } from '@raft/base/internal';
import { RestoreStream } from '../../util/restore-stream.js';
import type { NodeOptions } from '../context/context.js';

const guide = 'see docs/reference/state-machines.md#the-rules';

/** The node whose state an instance has, as a token that does not keep that node in memory. Null for the initial state. */
interface Usage {
  owner: symbol | null;
}

const usages = new WeakMap<object, Usage>();
const mistakes = new WeakSet<object>();

/** Whether an `InstanceGuard` has thrown `error`. It has its own advice, and no command is to blame. */
export const isInstanceMistake = (error: unknown): boolean => mistakes.has(Object(error));

/** Stops the node before it uses an instance whose state is not the result of this node's snapshot and log. */
export class InstanceGuard implements InstanceChecks {
  readonly #token = Symbol('node');
  readonly #usage: Usage;

  /** @param part the name of a state machine beside the map. Default: the node's own state machine. */
  constructor(
    private readonly options: Pick<NodeOptions, 'clock' | 'code'>,
    private readonly onFailure: (error: RaftError) => void,
    instance: object,
    private readonly part?: string,
  ) {
    this.#usage = usages.get(instance) ?? { owner: null };
    // A persistent state machine may be used again, because it tells the node which entries it has.
    if (!('lastApplied' in instance && isMethod(instance.lastApplied))) usages.set(instance, this.#usage);
  }

  reading(): void {
    const { owner } = this.#usage;
    if (owner === this.#token || owner === null) return;
    throw this.#stop(
      `another node has already used this instance of ${this.options.code.describe(this.part)}, so commands would be applied to it twice. The node has stopped, and its data are intact. Give every node a new instance, also for a restart: ${guide}`,
    );
  }

  changing(): void {
    this.reading();
    this.#usage.owner = this.#token;
  }

  async restore(
    source: AsyncIterable<Uint8Array>,
    restore: (chunks: AsyncIterable<Uint8Array>) => void | Promise<void>,
  ): Promise<void> {
    const { clock } = this.options;
    this.#usage.owner = this.#token;
    const stream = new RestoreStream(source, () => this.#lateRead());
    await restore(stream.chunks);
    if (await stream.isStillRead(() => new Promise((resolve) => clock.defer(resolve)))) throw this.#lateRead();
  }

  #lateRead(): RaftError {
    return this.#stop(
      `restore() of ${this.options.code.describe(this.part)} resolved while it was still reading the snapshot, so the rest of the snapshot could undo acknowledged writes. The node has stopped, and its data are intact. Let restore() await the end of its stream, and start the node again: ${guide}`,
    );
  }

  #stop(message: string): RaftError {
    const error = new RaftError('RAFT_STATE_MACHINE_FAILED', message);
    mistakes.add(error);
    this.onFailure(error);
    return error;
  }
}
