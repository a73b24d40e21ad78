/**
 * A process that runs for this long after such an error has survived it, so a later stop has another cause. Many
 * services only log their rejections, so those count only if the stop follows at once.
 */
const survivedMs = { exception: 30_000, rejection: 1_000 };

let isMonitoring = false;
const exceptions = { count: 0, until: 0 };
const rejections = { count: 0, until: 0 };

/**
 * Call when a run starts. The returned function tells whether a stop that begins now follows an uncaught exception or
 * an unhandled rejection during that run. Watching does not change whether the process exits.
 */
export function watchForCrash(): () => boolean {
  if (!isMonitoring) {
    isMonitoring = true;
    process.on('uncaughtExceptionMonitor', () => note(exceptions, survivedMs.exception));
    process.on('removeListener', (_, removed) => 'isRaftMonitor' in removed || followRejectionListeners());
  }
  followRejectionListeners();
  const before = [exceptions.count, rejections.count];
  return () => [exceptions, rejections].some(({ count, until }, i) => count > before[i]! && performance.now() < until);
}

function note(errors: typeof exceptions, forMs: number): void {
  errors.count++;
  errors.until = performance.now() + forMs;
}

/** Marked, so that copies of this package do not take each other's listener for the application's. */
const noteRejection = Object.assign(() => note(rejections, survivedMs.rejection), { isRaftMonitor: true });

/** Rejections have no monitor event, and any listener keeps Node from exiting. So ours exists only beside another. */
function followRejectionListeners(): void {
  const listeners = process.listeners('unhandledRejection');
  if (listeners.every((listener) => 'isRaftMonitor' in listener)) process.off('unhandledRejection', noteRejection);
  else if (!listeners.includes(noteRejection)) process.prependListener('unhandledRejection', noteRejection);
}
