import { AsyncLocalStorage } from 'node:async_hooks';

const used = new Set<AsyncLocalStorage<unknown>>();
const { run } = AsyncLocalStorage.prototype;

AsyncLocalStorage.prototype.run = function (this: AsyncLocalStorage<unknown>, ...args) {
  used.add(this);
  return run.apply(this, args);
};

/** Before Node 24, a storage that was used once slows down every later promise of the process. Its next `run` enables it again. */
export function disableAsyncContexts(): void {
  for (const storage of used) storage.disable();
  used.clear();
}
