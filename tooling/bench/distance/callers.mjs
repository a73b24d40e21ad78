import { setTimeout as sleep } from 'node:timers/promises';

/**
 * @typedef {{ write(key: string, value: string): Promise<unknown>, read(key: string): Promise<unknown> }} Store
 * @typedef {{ operation: keyof Store, isConcurrent: boolean }} Calls
 * @typedef {import('../../processes/worker.mjs').Worker<ReturnType<typeof callerMethods>>} Caller
 */

/** Concurrent calls arrive at random times. Closed loops would fall into step, and share their round trips. */
export const callsPerSecond = 400;

const smallValue = 'v'.repeat(256);

/** What a process serves to call a store and time it. @param {Store} store */
export function callerMethods(store) {
  /** @type {number[]} */
  let timesMs = [];
  /** @type {unknown} */
  let failure;
  let isCalling = false;
  let calling = Promise.resolve();

  /** @param {keyof Store} operation */
  async function timeCall(operation) {
    const startedAt = performance.now();
    try {
      await store[operation]('key', smallValue);
      timesMs.push(performance.now() - startedAt);
    } catch (error) {
      failure ??= error;
      isCalling = false;
    }
  }

  /** @param {Calls} calls */
  async function keepCalling({ operation, isConcurrent }) {
    const calls = [];
    for (let dueAt = performance.now(); isCalling;) {
      const call = timeCall(operation);
      calls.push(call);
      dueAt -= (1_000 * Math.log(1 - Math.random())) / callsPerSecond;
      const pauseMs = dueAt - performance.now();
      if (!isConcurrent) await call;
      else if (pauseMs > 0) await sleep(pauseMs);
    }
    await Promise.all(calls);
  }

  return {
    /** @param {Calls} calls */
    startCalls(calls) {
      timesMs = [];
      isCalling = true;
      calling = keepCalling(calls);
    },
    discardTimes() {
      timesMs = [];
    },
    /** Returns the milliseconds of each call. Throws if one has failed, because the times would then mislead. */
    async stopCalls() {
      isCalling = false;
      await calling;
      if (failure !== undefined) throw failure;
      return timesMs;
    },
    /** Makes `count` calls. @param {keyof Store} operation @param {{ count: number, clients: number, bytes: number }} load */
    async repeat(operation, { count, clients, bytes }) {
      const value = 'v'.repeat(bytes);
      let left = count;
      const client = async () => {
        while (left-- > 0) await store[operation](`key/${left % 16}`, value);
      };
      await Promise.all(Array.from({ length: clients }, client));
    },
    /** @param {string} key */
    async mark(key) {
      await store.write(key, smallValue);
    },
  };
}
