type SetTimeout = typeof setTimeout;

/** What Vitest, Jest and Sinon attach to their `setTimeout`. */
interface SinonClock {
  readonly now: number;
  /** Unlike `now`, it does not jump when a test sets the date. */
  readonly performance?: { now(): number };
}

const longAheadMs = 2 ** 30;

/**
 * If `set` is a test runner's fake, a function that reads the runner's time in milliseconds. A fake is recognized by its own
 * marks only, so a wrapper around the real function, such as a tracer's or a spy, is never taken for one.
 */
export function fakeTimeOf(set: SetTimeout, clear: typeof clearTimeout): (() => number) | undefined {
  const { clock } = set as { readonly clock?: SinonClock };
  if (typeof clock?.now === 'number') return () => clock.performance?.now() ?? clock.now;
  // The fake timers of node:test do not expose their time, so read it from the due time of a temporary timer.
  const dueTime = (): unknown => {
    const timer = set(() => {}, longAheadMs);
    clear(timer);
    return (timer as { readonly runAt?: unknown } | undefined)?.runAt;
  };
  return typeof dueTime() === 'number' ? () => Number(dueTime()) - longAheadMs : undefined;
}
