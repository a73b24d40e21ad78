import { AsyncResource } from 'node:async_hooks';

/**
 * The properties in which an `AsyncResource` keeps the `AsyncLocalStorage` stores that it has inherited: one property
 * per store up to Node 22, and one for all later.
 */
const inherited: readonly unknown[] = ['kResourceStore', 'context_frame'];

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
