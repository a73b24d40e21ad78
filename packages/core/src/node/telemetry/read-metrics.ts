import { type Clock, type FinishedRead, RaftError } from '@raft/base';
import type { Observers } from '../loop/observers.js';

/** Returns `answer` itself, and reports the read to observers when it settles. */
export function observedRead<A>(
  answer: Promise<A>,
  consistency: FinishedRead['consistency'],
  { observers, clock }: { readonly observers: Observers; readonly clock: Clock },
): Promise<A> {
  observers.reads++;
  if (observers.current?.readFinished === undefined) return answer;
  const askedAt = clock.now();
  const finished = (error: FinishedRead['error']): void =>
    observers.current?.readFinished?.({ consistency, durationMs: clock.now() - askedAt, error });
  answer.then(
    () => finished(null),
    (error: unknown) => finished(error instanceof RaftError ? error.code : 'other'),
  );
  return answer;
}
