import { describe, expect, it, type TestContext } from 'vitest';
import { childScript } from '../../../../tooling/vitest/store-kit.ts';
import { collect } from './collect.js';
import { type FaultyPart, faultyParts } from './faulty-parts.js';

const script = childScript(new URL('./child.ts', import.meta.url));

function testOf({ kit, test, isSilent }: FaultyPart, isFaulty: boolean, { skip }: TestContext): () => Promise<void> {
  const patienceMs = isFaulty && isSilent ? 300 : 30_000;
  const { tests, skipped } = collect((runner) => kit(runner, { isFaulty, patienceMs, script: script() }));
  const matching = [...tests].filter(([name]) => name.includes(test));
  if (matching.length === 0 && skipped.some((name) => name.includes(test) && name.includes('strace'))) skip();
  expect(matching).toHaveLength(1);
  return matching[0][1];
}

describe('the kits reject, and name the rule', { timeout: 120_000 }, () => {
  for (const row of faultyParts) {
    it(row.part, async (context) => {
      const message = await testOf(row, true, context)().then(
        () => 'it passed',
        (error: Error) => error.message,
      );
      expect(message).toMatch(row.says);
      expect(/timed out|waited \d+ ms/.test(message)).toBe(row.isSilent === true);
    });
  }
});

describe('the same tests pass without the mistake', { timeout: 120_000 }, () => {
  for (const [test, row] of new Map(faultyParts.map((row) => [row.test, row]))) {
    it(test, (context) => testOf(row, false, context)());
  }
});
