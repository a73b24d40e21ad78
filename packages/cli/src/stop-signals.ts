export const stopSignals: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM'];

/**
 * A stop signal that is repeated within this time is the same request. A terminal or a supervisor signals the whole process
 * group, and a parent such as npm or `node --watch` then passes the signal on once more.
 */
export const repeatMs = 1_000;

/** Aborts at SIGINT or SIGTERM. If that signal comes again after `repeatMs`, it ends the process. */
export function abortAtStopSignal(): AbortSignal {
  const stop = new AbortController();
  const interrupt = (name: NodeJS.Signals): void => {
    setTimeout(() => process.off(name, interrupt), repeatMs).unref();
    stop.abort();
  };
  for (const name of stopSignals) process.on(name, interrupt);
  return stop.signal;
}
