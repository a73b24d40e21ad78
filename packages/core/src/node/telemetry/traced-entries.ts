import type { EntryBlock, LogEntry, TracedStep } from '@raft/base';
import type { NodeContext } from '../context/context.js';
import { readTraceField } from './trace-field.js';

/** The fields of a traced step that are the same for all commands of a batch. */
type Timing = Pick<TracedStep, 'step' | 'peer' | 'durationMs'>;
type Traced = Pick<LogEntry, 'index' | 'term' | 'trace'>;

/** Commands that were forwarded to the leader and appended. */
export interface ForwardedBatch {
  readonly leader: string;
  readonly firstIndex: number;
  readonly term: number;
  /** The time from sending the commands to the leader until its response arrived. */
  readonly durationMs: number;
}

const lines = {
  forward: 'command forwarded',
  append: 'command written',
  replicate: 'command replicated',
  commit: 'command committed',
  apply: 'command applied',
} as const;

/** Reports the steps of commands that have a trace or a request id. Other blocks cost only a flag check. */
export class TracedEntries {
  /** The last index of the newest traced block. */
  private newest = 0;

  constructor(private readonly context: NodeContext) {}

  /**
   * Notes the last appended block that has traced commands, so that entries after it need not be searched for traces.
   */
  appended(blocks: readonly EntryBlock[]): void {
    for (const block of blocks) if (block.traced) this.newest = block.lastIndex;
  }

  /** The leader has appended these forwarded commands from `firstIndex` on. */
  forwarded(
    commands: readonly { readonly trace: string }[],
    { leader, firstIndex, term, durationMs }: ForwardedBatch,
  ): void {
    const entries = commands.map(({ trace }, i) => ({ index: firstIndex + i, term, trace }));
    this.notify(entries, { step: 'forward', peer: leader, durationMs });
  }

  appending(blocks: readonly EntryBlock[], durationMs: number): void {
    if (!blocks.some(({ traced }) => traced)) return;
    const entries = blocks.flatMap((block) => tracedOf(block, block.firstIndex, block.lastIndex));
    this.notify(entries, { step: 'append', peer: null, durationMs });
  }

  replicated(peer: string, from: number, to: number, durationMs: number): void {
    if (from > this.newest) return;
    this.notify(this.between(from, to).flat(), { step: 'replicate', peer, durationMs });
  }

  committed(from: number, to: number): void {
    if (from > this.newest) return;
    const wallNow = this.context.clock.wallNow();
    for (const entries of this.between(from, to)) {
      const durationMs = Math.max(0, wallNow - (entries[0]?.wallTime ?? wallNow));
      this.notify(entries, { step: 'commit', peer: null, durationMs });
    }
  }

  applied(block: EntryBlock, from: number, to: number, durationMs: number): void {
    if (!block.traced) return;
    this.notify(tracedOf(block, from, to), { step: 'apply', peer: null, durationMs });
  }

  private notify(entries: readonly Traced[], timing: Timing): void {
    const { observers, logger, clock, replica } = this.context;
    const startedAt = clock.wallNow() - timing.durationMs;
    const steps: TracedStep[] = [];
    for (const { index, term, trace: field } of entries) {
      // The request of a replayed entry has ended long ago, and its steps were reported then.
      if (field === '' || (index <= replica.log.replayedTo && timing.step !== 'forward')) continue;
      const { trace, requestId } = readTraceField(field);
      const [, traceId, spanId] = trace.split('-');
      logger.debug({ requestId, traceId, spanId, index, term, peer: timing.peer }, lines[timing.step]);
      steps.push({ ...timing, trace, requestId, index, term, startedAt });
    }
    if (steps.length > 0) observers.current?.traced?.(steps);
  }

  /** Returns the cached entries from index `from` to `to` that have a trace, as one array per log block. */
  private between(from: number, to: number): LogEntry[][] {
    const found: LogEntry[][] = [];
    let index = from;
    while (index <= Math.min(to, this.newest)) {
      const block = this.context.replica.log.cache.holding(index);
      if (block === undefined) break;
      found.push(tracedOf(block, index, Math.min(to, block.lastIndex)));
      index = block.lastIndex + 1;
    }
    return found;
  }
}

function tracedOf(block: EntryBlock, from: number, to: number): LogEntry[] {
  return block.traced ? block.entries(from, to).filter(({ trace }) => trace !== '') : [];
}
