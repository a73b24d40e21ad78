import { isPromise, type MaybePromise } from './maybe-promise.js';

/**
 * Runs tasks one at a time, in order. When idle it starts a task inside the call, so with a synchronous driver a write
 * is on disk when `run` returns.
 */
export class SerialQueue {
  /** Resolves when the last task has settled; `undefined` when idle. */
  #last: Promise<void> | undefined;

  run<T>(task: () => MaybePromise<T>): Promise<T> {
    if (this.#last !== undefined) return this.#follow(this.#last.then(task));
    try {
      const result = task();
      return isPromise(result) ? this.#follow(result) : Promise.resolve(result);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  #follow<T>(task: Promise<T>): Promise<T> {
    const finish = (): void => {
      if (this.#last === settled) this.#last = undefined;
    };
    const settled = task.then(finish, finish);
    this.#last = settled;
    return task;
  }
}
