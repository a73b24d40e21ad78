import { type ObservedSpan, RaftError, type SpanAttributes, type SpanEnd } from '@raft/base';
import type { Emitter } from '@raft/base/internal';
import type { Observers } from '../loop/observers.js';

type Methods = Readonly<Record<string, (args: unknown, timeoutMs: number) => Promise<unknown>>>;

/** Creates spans for elections, snapshots and membership changes. */
export class Spans {
  /** There is one election and one snapshot at a time. */
  private readonly open = new Map<ObservedSpan['name'], (end: SpanEnd) => void>();

  constructor(
    private readonly observers: Observers,
    emitter: Emitter,
  ) {
    emitter.on('role.changed', ({ data: { from, to, term, reason } }) => {
      if (from === 'candidate') this.end('election', { won: to === 'leader', reason });
      if (to === 'candidate') this.begin('election', { term, reason });
    });
    emitter.on('snapshot.started', ({ data: { index } }) => this.begin('snapshot', { index }));
    emitter.on('snapshot.completed', ({ data: { bytes } }) => this.end('snapshot', { bytes }));
    emitter.on('snapshot.failed', ({ data: { error } }) => this.end('snapshot', {}, error));
  }

  /** Wraps each method that changes the membership or the leader in a span. */
  around(methods: Methods): Methods {
    const wrapped = Object.entries(methods).map(([method, run]): [string, typeof run] => [
      method,
      (args, timeoutMs) => {
        const end = this.observers.current?.spanBegan?.({ name: 'membership', attributes: { method } });
        const done = run(args, timeoutMs);
        if (end === undefined) return done;
        done.then(
          () => end({ attributes: {}, error: null }),
          (error: unknown) => end({ attributes: {}, error: RaftError.from(error).message }),
        );
        return done;
      },
    ]);
    const { barrier } = methods;
    return { ...Object.fromEntries(wrapped), ...(barrier && { barrier }) };
  }

  private begin(name: ObservedSpan['name'], attributes: SpanAttributes): void {
    const end = this.observers.current?.spanBegan?.({ name, attributes });
    if (end !== undefined) this.open.set(name, end);
  }

  private end(name: ObservedSpan['name'], attributes: SpanAttributes, error: string | null = null): void {
    this.open.get(name)?.({ attributes, error });
    this.open.delete(name);
  }
}
