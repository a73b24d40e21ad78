import type { TestRunner } from '@raft/testing/storage';

/** The tests that a kit defines, by name, and the names of those that it skips. */
export function collect(kit: (runner: TestRunner) => void) {
  const tests = new Map<string, () => Promise<void>>();
  const skipped: string[] = [];
  const it = Object.assign((name, run) => tests.set(name, run), { skip: (name: string) => skipped.push(name) });
  kit({ describe: (_, define) => define(), it });
  return { tests, skipped };
}
