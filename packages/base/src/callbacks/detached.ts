import { AsyncResource } from 'node:async_hooks';

/**
 * The property in which an `AsyncResource` keeps the `AsyncLocalStorage` stores that it has inherited. The second name
 * is that under `--no-async-context-frame`.
 */
const inherited: readonly unknown[] = ['context_frame', 'kAsyncLocalStorageContext'];

/**
 * Runs background work outside of every `AsyncLocalStorage`, and so outside of the trace of the request that happened
 * to start it.
 *
 * Node has no call for this. A snapshot from the time of import is not enough, because a module can be imported in a
 * request. So this clears what a new resource has inherited.
 */
export function detached<T>(work: () => T): T {
  const resource = new AsyncResource('RaftBackground');
  for (const key of Object.getOwnPropertySymbols(resource)) {
    if (inherited.includes(key.description)) Reflect.set(resource, key, undefined);
  }
  return resource.runInAsyncScope(work);
}
