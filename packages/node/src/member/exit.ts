import { setImmediate, setTimeout } from 'node:timers';

/**
 * The time that the application's own handlers get to report the error. An error tracker first has to open a TLS
 * connection, and Sentry allows itself this long after an uncaught exception. The member has closed by then, so the
 * wait does not delay a failover.
 */
const exitAfterMs = 2_000;

/**
 * Ends the process if a promise rejects with `failure` and nothing handles it. Node does that by default, but pm2,
 * Next.js and error trackers install handlers that only log, which would leave a service online without its member.
 * Dispose the result in the event-loop iteration in which the promise rejects, or later.
 */
export function exitIfUnhandled(failure: Error): Disposable {
  const exit = (): void => {
    process.stderr.write(`exiting, because the member has failed and nothing handles closed: ${failure.message}\n`);
    process.exit(1);
  };
  const listener = (reason: unknown): void => {
    if (reason === failure) {
      process.exitCode ||= 1;
      setTimeout(exit, exitAfterMs).unref();
    }
    // Any listener turns off Node's default, which is to raise an uncaught exception.
    if (process.listenerCount('unhandledRejection') > 1) return;
    process.nextTick(() => {
      throw reason;
    });
  };
  process.prependListener('unhandledRejection', listener);
  return { [Symbol.dispose]: () => void setImmediate(() => process.off('unhandledRejection', listener)) };
}
