/** A process that runs for this long after an uncaught exception has survived it, so a later stop has another cause. */
const survivedMs = 30_000;

let isMonitoring = false;
let exceptions = 0;
let lastAt = 0;

/**
 * Call when a run starts. The returned function tells whether a stop that begins now follows an uncaught exception
 * during that run. Unlike a listener for `uncaughtException`, the monitor does not change whether the process exits.
 */
export function watchForCrash(): () => boolean {
  if (!isMonitoring) {
    isMonitoring = true;
    process.on('uncaughtExceptionMonitor', noteException);
  }
  const before = exceptions;
  return () => exceptions > before && performance.now() - lastAt < survivedMs;
}

function noteException(): void {
  exceptions++;
  lastAt = performance.now();
}
