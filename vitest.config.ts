import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import preset from './tooling/vitest/preset.ts';

const root = fileURLToPath(new URL('.', import.meta.url));
const inFolder = (folder: string): string[] => readdirSync(join(root, folder)).map((name) => `${folder}/${name}`);
const folders = [...inFolder('packages'), ...inFolder('apps'), 'tooling'].filter((folder) =>
  existsSync(join(root, folder, 'vitest.config.ts')),
);

// Projects with one root share compiled modules. Otherwise each would compile the packages that it imports again.
const fsModuleCachePath = mkdtempSync(join(tmpdir(), 'raft-test-modules-'));
process.once('exit', () => rmSync(fsModuleCachePath, { recursive: true, force: true }));
const experimental = { fsModuleCache: true, fsModuleCachePath };

/** For `--project @raft/NAME`. */
function byPackage() {
  return folders.map((folder) => {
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
function byIsolation() {
  const files = folders
    .filter((folder) => existsSync(join(root, folder, 'test')))
    .flatMap((folder) =>
      readdirSync(join(root, folder, 'test'), { recursive: true, encoding: 'utf8' })
        .filter((name) => name.endsWith('.test.ts'))
        .map((name) => `${folder}/test/${name.replaceAll('\\', '/')}`),
    );
  const changesWorker =
    /\bvi\.(?:mock|doMock|resetModules)\(|storage-readme|support\/frameworks|@opentelemetry\/sdk|getActiveResourcesInfo|collectWarnings|runInForm|node:v8/;
  const isIsolated = (file: string) => changesWorker.test(readFileSync(join(root, file), 'utf8'));
  return [true, false].map((isolate) => {
    const include = files.filter((file) => isIsolated(file) === isolate);
    const name = isolate ? 'isolated' : 'shared';
    // A project's own number of workers would override `--maxWorkers`.
    const { maxWorkers: _, ...test } = preset.test;
    return { ...preset, root, test: { ...test, name, include, isolate, experimental } };
  });
}

export default defineConfig({
  test: {
    projects: process.argv.some((arg) => arg.startsWith('--project')) ? byPackage() : byIsolation(),
    experimental,
    maxWorkers: preset.test?.maxWorkers,
  },
});
