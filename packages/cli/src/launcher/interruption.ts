const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * A signal that aborts when this process should stop. Until `release`, repeated signals do not end the process: under npm
 * one Ctrl-C arrives twice.
 */
export function watchInterruption(): { readonly signal: AbortSignal; release(): void } {
  const interrupted = new AbortController();
  const interrupt = (why: string): void => interrupted.abort(new Error(`stopped: ${why}`));
  for (const name of signals) process.on(name, interrupt);
  // npm and npx run a command in a shell, which a signal ends without reaching this process.
  const parent = process.ppid;
  const watch = setInterval(() => {
    const isOrphan = process.env.npm_lifecycle_event !== undefined && process.ppid !== parent;
    if (isOrphan) interrupt('the process that started this one has ended');
  }, 500).unref();
  return {
    signal: interrupted.signal,
    release() {
      clearInterval(watch);
      for (const name of signals) process.off(name, interrupt);
    },
  };
}
