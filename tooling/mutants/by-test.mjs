import { join } from 'node:path';
import { createVitest } from 'vitest/node';
import { patchedSources } from './mutant.mjs';

/**
 * @typedef {import('./hunt.mjs').MutantResult} MutantResult
 * @typedef {import('./mutant.mjs').Mutant} Mutant
 */

/**
 * Runs the test file that each mutant names, with the patch applied while vitest loads the source. Each file must pass without
 * a mutant first.
 * @param {string} root
 * @param {Mutant[]} mutants
 * @returns {AsyncGenerator<MutantResult>}
 */
export async function* killByTests(root, mutants) {
  if (mutants.length === 0) return;
  const runner = await startRunner(join(root, 'packages', 'core'));
  /** @type {Map<string, string | null>} */
  const unpatched = new Map();
  try {
    for (const mutant of mutants) {
      const { name, test = '' } = mutant;
      const survives = { name, plan: {}, seeds: 0, killed: false };
      if (!unpatched.has(test)) unpatched.set(test, await runner.firstFailure(test, new Map()));
      const sources = patchedSources(root, mutant);
      if (sources === null) yield { ...survives, why: 'its patch no longer fits the source' };
      else if (unpatched.get(test) !== null) yield { ...survives, why: `${test} fails without the mutant, too` };
      else {
        const failed = await runner.firstFailure(test, sources);
        yield failed === null ? { ...survives, why: `${test} passes` } : { ...survives, killed: true, test: failed };
      }
    }
  } finally {
    await runner.close();
  }
}

/**
 * One vitest for all mutants, so that only the patched files are compiled again.
 * @param {string} core
 */
async function startRunner(core) {
  /** @type {Map<string, string>} */
  let patched = new Map();
  const plugin = {
    name: 'mutant',
    enforce: /** @type {const} */ ('pre'),
    load: (/** @type {string} */ id) => patched.get(id),
  };
  const options = { root: core, watch: false, reporters: [{}], maxWorkers: 1, testTimeout: 20_000 };
  // The cache of modules goes by the file on disk, so it would serve the source without its patch.
  const vitest = await createVitest({ ...options, fsModuleCache: false }, { plugins: [plugin] });
  await vitest.standalone();
  return {
    close: () => vitest.close(),
    /**
     * The name of the first test that fails; null when none does. A file that does not load kills nothing.
     * @param {string} test
     * @param {Map<string, string>} sources
     */
    async firstFailure(test, sources) {
      const next = new Map(
        [...sources].map(([file, source]) => [join(core, 'src', file).replaceAll('\\', '/'), source]),
      );
      for (const file of [...patched.keys(), ...next.keys()]) vitest.invalidateFile(file);
      patched = next;
      const specification = vitest.getRootProject().createSpecification(join(core, 'test', test));
      await vitest.runTestSpecifications([specification]);
      const [failed] = specification.testModule?.children.allTests('failed') ?? [];
      return failed?.fullName ?? null;
    },
  };
}
