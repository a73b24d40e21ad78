/**
 * Finds out which callback of the application is making a call, from V8's stack trace, which includes the async functions that await
 * the current one. `AsyncLocalStorage` would also count the timers and listeners that a callback has started, and
 * does not await.
 */

import { shared } from '../versions/shared.js';

const markers = shared('stackMarkers', { count: 0 });

/** Returns a function name that is unique in this process. */
export function newMarker(prefix: string): string {
  return `${prefix}${++markers.count}`;
}

/** Wraps `work` in a function with the name `marker`, which awaits it. */
export function marked<A, R>(marker: string, work: (argument: A) => R): (argument: A) => Promise<Awaited<R>> {
  const wrapper = async (argument: A): Promise<Awaited<R>> => await work(argument);
  return Object.defineProperty(wrapper, 'name', { value: marker });
}

/** The names of the functions that call or await the current one. A callback of a timer or an event starts a new stack. */
export function callerNames(): readonly (string | null)[] {
  const { stackTraceLimit, prepareStackTrace } = Error;
  const trace: { stack?: unknown } = {};
  try {
    // `Reflect.set` does not throw under --frozen-intrinsics.
    Reflect.set(Error, 'stackTraceLimit', Number.POSITIVE_INFINITY);
    Reflect.set(Error, 'prepareStackTrace', (_: Error, sites: NodeJS.CallSite[]) =>
      sites.map((site) => site.getFunctionName()),
    );
    Error.captureStackTrace(trace);
    return Array.isArray(trace.stack) ? trace.stack : [];
  } finally {
    Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
    Reflect.set(Error, 'prepareStackTrace', prepareStackTrace);
  }
}
