import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';

const root = fileURLToPath(new URL('.', import.meta.url));
const inFolder = (folder: string): string[] => readdirSync(join(root, folder)).map((name) => join(root, folder, name));
const folders = [...inFolder('packages'), ...inFolder('apps'), join(root, 'tooling')];

// Projects with one root share compiled modules. Otherwise each would compile the packages that it imports again.
const fsModuleCachePath = mkdtempSync(join(tmpdir(), 'raft-test-modules-'));
process.once('exit', () => rmSync(fsModuleCachePath, { recursive: true, force: true }));
const experimental = { fsModuleCache: true, fsModuleCachePath };

function projectIn(dir: string) {
  const { name } = JSON.parse(readFileSync(join(dir, 'package.json'), 'utf8'));
  return { extends: join(dir, 'vitest.config.ts'), root, test: { name, dir, experimental } };
}

export default defineConfig({
  test: {
    projects: folders.filter((dir) => existsSync(join(dir, 'vitest.config.ts'))).map(projectIn),
    experimental,
    // Many tests wait for other processes and for timers.
    maxWorkers: 3,
    passWithNoTests: true,
  },
});
