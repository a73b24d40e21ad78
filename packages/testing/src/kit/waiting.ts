import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { settlesWithin } from '@raft/base/internal';

/** How long a kit waits for something that must happen. */
export const defaultPatienceMs = 30_000;

/** The result of `work`. If it stays pending, fails with `rule` before the runner's timeout, which would name none. */
export async function mustSettle<T>(limitMs: number, work: Promise<T>, rule: string): Promise<T> {
  assert.ok(await settlesWithin(limitMs, work), `${rule} (waited ${limitMs} ms)`);
  return work;
}

/** Whether `condition` comes to hold in time. */
export async function holdsWithin(limitMs: number, condition: () => boolean | Promise<boolean>): Promise<boolean> {
  const end = performance.now() + limitMs;
  for (let pauseMs = 1; !(await condition()); pauseMs = Math.min(2 * pauseMs, 50)) {
    if (performance.now() > end) return false;
    await sleep(pauseMs);
  }
  return true;
}

/** Waits for `condition`, or fails with `rule`. */
export async function eventually(
  limitMs: number,
  condition: () => boolean | Promise<boolean>,
  rule: string,
): Promise<void> {
  assert.ok(await holdsWithin(limitMs, condition), `${rule} (waited ${limitMs} ms)`);
}
