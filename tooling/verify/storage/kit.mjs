import { storageConformance, storageSyncTest } from '@raft/testing/storage';

/**
 * Runs the kit's cases in sequence, and traces the system calls of a process that syncs.
 * @param {import('@raft/testing/storage').StorageSubject<string>} subject
 * @returns {Promise<{ passed: number, failures: string[] }>}
 */
export async function runKit(subject) {
  /** @type {{ name: string, run: () => Promise<void> }[]} */
  const cases = [];
  const add = (/** @type {string} */ name, /** @type {() => Promise<void>} */ run) => void cases.push({ name, run });
  const runner = {
    describe: (/** @type {string} */ _, /** @type {() => void} */ define) => define(),
    it: Object.assign(add, { skip: (/** @type {string} */ name) => add(name, () => Promise.reject(new Error(name))) }),
  };
  storageConformance(subject, runner);
  storageSyncTest(subject, runner);
  /** @type {string[]} */
  const failures = [];
  for (const { name, run } of cases) {
    const [result] = await Promise.allSettled([run()]);
    if (result.status === 'rejected') failures.push(`${name}: ${result.reason}`);
  }
  return { passed: cases.length - failures.length, failures };
}
