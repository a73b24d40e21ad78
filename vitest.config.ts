import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { testedFolders, testFiles } from './tooling/scripts/lib/test-files.mjs';
import { root } from './tooling/scripts/lib/workspace.mjs';
import builtCore from './tooling/vitest/built-core.ts';
import preset from './tooling/vitest/preset.ts';

// Projects with one root share compiled modules. Otherwise each would compile the packages that it imports again.
const fsModuleCachePath = mkdtempSync(join(tmpdir(), 'raft-test-modules-'));
process.once('exit', () => rmSync(fsModuleCachePath, { recursive: true, force: true }));
const experimental = { fsModuleCache: true, fsModuleCachePath };

/** For `--project @raft/NAME`. */
function byPackage() {
  return testedFolders.map((folder) => {
    const dir = join(root, folder);
    const { name } = JSON.parse(readFileSync(join(dir, 'package.json'), 'utf8'));
    return { extends: join(dir, 'vitest.config.ts'), root, test: { name, dir, experimental } };
  });
}

/**
 * Vitest starts new workers for each project, and each imports and optimizes the engine again. So the files of all packages
 * share their workers, except for those that replace modules, register something globally, count the handles or measure
 * the heap of the process, or expect a warning that a process gives only once.
 */
function byIsolation(files: string[], config: typeof preset, suffix = '') {
  const changesWorker =
    /\bvi\.(?:mock|doMock|resetModules)\(|storage-readme|support\/frameworks|@opentelemetry\/sdk|getActiveResourcesInfo|collectWarnings|runInForm|node:v8/;
  const isIsolated = (file: string) => changesWorker.test(readFileSync(join(root, file), 'utf8'));
  return [true, false].map((isolate) => {
    const include = files.filter((file) => isIsolated(file) === isolate);
    const name = (isolate ? 'isolated' : 'shared') + suffix;
    // A project's own number of workers would override `--maxWorkers`.
    const { maxWorkers: _, ...test } = config.test;
    return { ...config, root, test: { ...test, name, include, isolate, experimental } };
  });
}

/**
 * A file needs the core's sources if it imports one of them, if it replaces modules, which Vitest cannot do inside a bundle, or if
 * it uses the build as a second copy of the core, as `seats.mjs` and the compatibility tests do.
 */
function needsCoreSources(file: string): boolean {
  const pattern = /\/core\/src\/|\bvi\.(?:mock|doMock|resetModules)\(|storage-readme|seats\.mjs/;
  return /^(packages\/core|tooling\/test\/compat)\//.test(file) || pattern.test(readFileSync(join(root, file), 'utf8'));
}

function projects() {
  if (process.argv.some((arg) => arg.startsWith('--project'))) return byPackage();
  // Set by the scripts that have just built the workspace. Any other run could find a stale build.
  if (process.env.RAFT_FRESH_BUILD !== '1') return byIsolation(testFiles, preset);
  const onSources = testFiles.filter(needsCoreSources);
  const onBuild = testFiles.filter((file) => !onSources.includes(file));
  return [...byIsolation(onBuild, builtCore, '-built'), ...byIsolation(onSources, preset)];
}

export default defineConfig({
  test: {
    projects: projects(),
    experimental,
    maxWorkers: preset.test?.maxWorkers,
  },
});
