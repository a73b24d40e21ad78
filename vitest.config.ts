import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { hasOnlyVariants, testedFolders, testFiles } from './tooling/scripts/lib/test-files.mjs';
import { root } from './tooling/scripts/lib/workspace.mjs';
import preset, { omitsVariants } from './tooling/vitest/preset.ts';

// Projects with one root share compiled modules. Otherwise each would compile the packages that it imports again.
const fsModuleCachePath = mkdtempSync(join(tmpdir(), 'raft-test-modules-'));
process.once('exit', () => rmSync(fsModuleCachePath, { recursive: true, force: true }));
const moduleCache = { fsModuleCache: true, fsModuleCachePath };

/** For `--project @raft/NAME`. */
function byPackage() {
  return testedFolders.map((folder) => {
    const dir = join(root, folder);
    const { name } = JSON.parse(readFileSync(join(dir, 'package.json'), 'utf8'));
    // Vitest does not take the tags from a file that is extended.
    return {
      extends: join(dir, 'vitest.config.ts'),
      root,
      test: { name, dir, tags: preset.test?.tags, ...moduleCache },
    };
  });
}

/**
 * Vitest starts new workers for each project, and each imports and optimizes the engine again. So the files of all packages
 * share their workers, except for those that replace modules, register something globally, count the handles or measure
 * the heap of the process, or expect a warning that a process gives only once.
 */
function byIsolation() {
  const changesWorker =
    /\bvi\.(?:mock|doMock|resetModules)\(|storage-readme|support\/frameworks|@opentelemetry\/sdk|getActiveResourcesInfo|collectWarnings|runInForm|node:v8/;
  const isIsolated = (file: string) => changesWorker.test(readFileSync(join(root, file), 'utf8'));
  // Vitest would load a file only to find that none of its tests is wanted.
  const files = testFiles.filter((file) => !(omitsVariants && hasOnlyVariants(file)));
  return [true, false].map((isolate) => {
    const include = files.filter((file) => isIsolated(file) === isolate);
    const name = isolate ? 'isolated' : 'shared';
    // A project's own number of workers would override `--maxWorkers`.
    const { maxWorkers: _, ...test } = preset.test;
    return { ...preset, root, test: { ...test, name, include, isolate, ...moduleCache } };
  });
}

export default defineConfig({
  test: {
    projects: process.argv.some((arg) => arg.startsWith('--project')) ? byPackage() : byIsolation(),
    ...moduleCache,
    maxWorkers: preset.test?.maxWorkers,
    ...(preset.test?.reporters && { reporters: preset.test.reporters }),
  },
});
