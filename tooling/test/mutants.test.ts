import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { hunt } from '../mutants/hunt.mjs';
import type { Program } from '../mutants/lane.mjs';
import { mutants } from '../mutants/list.mjs';
import { withoutFalseKills } from '../mutants/without-false-kills.mjs';
import { root } from '../scripts/lib/workspace.mjs';

test.each(mutants)('the patch of "$name" fits the engine as it is now', (mutant) => {
  const sources = new Map<string, string>();
  for (const { file, find, replace } of [mutant, ...(mutant.also ?? [])]) {
    const source = sources.get(file) ?? readFileSync(join(root, 'packages/core/src', file), 'utf8');
    expect(source.split(find).length - 1, `occurrences in ${file} of: ${find}`).toBe(1);
    sources.set(
      file,
      source.replace(find, () => replace),
    );
  }
});

test('the test files that mutants name exist', () => {
  const named = mutants.flatMap((mutant) => mutant.test ?? []);
  expect(named.filter((file) => !existsSync(join(root, 'packages/core/test', file)))).toEqual([]);
});

test('no two mutants have the same name', () => {
  const names = mutants.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
});

test('a mutant whose patch no longer fits survives', () => {
  const mutant = { name: 'gone', file: 'index.ts', find: 'no line of the engine', replace: '' };
  const { done, value } = hunt(root, mutant, { from: 1, count: 1 }, undefined).next();
  expect(done).toBe(true);
  expect(value).toMatchObject({ killed: false, why: 'its patch no longer fits the source' });
});

test('the seed that killed a mutant last time is tried first, and then all the others', () => {
  const program = hunt(root, mutants[0]!, { from: 1, count: 3 }, 2);
  const tried: number[] = [];
  let step = program.next();
  while (step.done !== true) {
    const { seed } = step.value;
    tried.push(seed);
    step = program.next({ seed, invariant: seed === 3 ? 'one vote' : null, at: 5 });
  }
  expect(tried).toEqual([2, 1, 3]);
  expect(step.value).toMatchObject({ killed: true, seed: 3, invariant: 'one vote', seeds: 3 });
});

test('a seed that also fails without the mutant does not count as a kill', async () => {
  const killed = { killed: true, invariant: 'one vote', seeds: 1, plan: {}, at: 5 };
  const verdicts = [1, 2, 2].map((seed, i) => ({ ...killed, name: `mutant ${i}`, seed }));
  const tried: number[] = [];
  const run = async (program: Program): Promise<void> => {
    let step = program.next();
    while (step.done !== true) {
      const { seed } = step.value;
      tried.push(seed);
      step = program.next({ seed, invariant: seed === 2 ? 'liveness' : null, at: 5 });
    }
  };
  const confirmed = await withoutFalseKills(verdicts, 1, run);
  expect(confirmed.map((verdict) => verdict.killed)).toEqual([true, false, false]);
  expect(tried).toEqual([1, 2]);
});
