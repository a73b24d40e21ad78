import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { sqliteStorage } from '@raft/storage-sqlite';
import { describe, expect, it, vi } from 'vitest';
import { importNative } from '../src/drivers/import-native.js';
import { newPath } from './support/place.js';

vi.mock('../src/drivers/import-native.js');
vi.mock('../src/drivers/node-sqlite.js', () => ({
  loadNodeSqlite() {
    throw new Error('node:sqlite is disabled');
  },
}));

/** Installs better-sqlite3 as a package manager does that runs no scripts, and optionally with a binary. */
function install(binary?: string): void {
  const require = createRequire(import.meta.url);
  const original = dirname(require.resolve('better-sqlite3/package.json'));
  const copy = join(dirname(newPath()), 'better-sqlite3');
  for (const name of ['package.json', 'lib']) cpSync(join(original, name), join(copy, name), { recursive: true });
  symlinkSync(dirname(original), join(copy, 'node_modules'));
  if (binary !== undefined) {
    mkdirSync(join(copy, 'build', 'Release'), { recursive: true });
    writeFileSync(join(copy, 'build', 'Release', 'better_sqlite3.node'), binary);
  }
  vi.mocked(importNative).mockImplementation(async (name) => ({
    default: require(name === 'better-sqlite3' ? copy : join(copy, 'missing')),
  }));
}

describe.each([{}, { driver: 'better-sqlite3' }])('with the options %j', (options) => {
  const open = () => sqliteStorage({ path: newPath(), ...options }).open();

  it('a driver that is not built is called that, with the next step for npm and pnpm', async () => {
    install();
    await expect(open()).rejects.toMatchObject({
      code: 'RAFT_INVALID_CONFIG',
      message: expect.stringMatching(/better-sqlite3 is installed but not built.*npm rebuild.*pnpm approve-builds/),
    });
  });

  it('a driver whose binary does not load is to be rebuilt', async () => {
    install('for another platform');
    await expect(open()).rejects.toThrow(/built for another Node version or platform.*npm rebuild.*pnpm rebuild/);
  });
});
