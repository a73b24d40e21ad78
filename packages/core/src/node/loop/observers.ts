import type { Logger, ObservedSpan, Observer, SpanEnd } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import { guardCallback, having, isMethod, isPromiseLike } from '@raft/base/internal';

/** The observer methods that return nothing: all except `spanBegan`. */
type Notification = Exclude<keyof Observer, 'spanBegan'>;

const notifications: readonly Notification[] = [
  'happened',
  'written',
  'appendSent',
  'appendAcknowledged',
  'committed',
  'applied',
  'callsAccepted',
  'callsFinished',
  'callsFailed',
  'readFinished',
  'traced',
];

/** Combines a node's observers into one. */
export class Observers {
  /** Has only the methods that some observer implements; null without observers. */
  current: Observer | null = null;
  /** The number of reads since the start. It is a plain counter, because an observer would slow down every read. */
  reads = 0;
  private all: readonly Observer[] = [];

  constructor(
    private readonly logger: Logger,
    first?: Observer,
  ) {
    if (first) this.add(first);
  }

  /** Returns a function that removes the observer. */
  add(observer: Observer): () => void {
    if (observer === undefined || observer === null) throw invalidArgument('an observer must be an object');
    this.set([...this.all, observer]);
    return () => this.set(this.all.filter((one) => one !== observer));
  }

  private set(all: readonly Observer[]): void {
    this.all = all;
    if (all.length === 0) {
      this.current = null;
      return;
    }
    const combined: Observer = {};
    for (const name of notifications) {
      const wanting = all.filter((observer) => isMethod(observer[name]));
      // The casts are safe: the method name determines the argument's type.
      const notify = (what: never): void => {
        for (const observer of wanting) {
          this.guard(name, () => (observer[name] as (what: never) => unknown)(what));
        }
      };
      if (wanting.length > 0) Object.assign(combined, { [name]: notify });
    }
    if (all.some(({ spanBegan }) => isMethod(spanBegan))) combined.spanBegan = (span) => this.begin(span);
    this.current = combined;
  }

  private begin(span: ObservedSpan): (end: SpanEnd) => void {
    const ends = this.all.map((observer) =>
      this.guard('spanBegan', () => having(observer, 'spanBegan')?.spanBegan(span)),
    );
    return (end) => {
      for (const one of ends) this.guard('spanBegan', () => isMethod(one) && one(end));
    };
  }

  /** An observer's method may be `async`, although nothing waits for it. */
  private guard<T>(method: keyof Observer, call: () => T): T | undefined {
    const threw = (error: unknown): void => this.logger.error({ err: error, method }, 'an observer threw');
    return guardCallback(call, threw, isPromiseLike);
  }
}
