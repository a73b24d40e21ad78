import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { joinCluster } from '@raft/node';
import { expect, it } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { raft } from './support/shell.js';

const value = 'card-4929-of-ada';

function filesWithValue(dir: string): string[] {
  const files = readdirSync(dir, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return files
    .filter(({ parentPath, name }) => readFileSync(join(parentPath, name)).includes(value))
    .map(({ name }) => name);
}

it.each(['sqlite', 'level', 'lmdb'])('storage rekey leaves no plain text in a store of %s', async (type) => {
  const [dir, file] = [newFolder(), join(newFolder(), 'node.json')];
  const { kv, stop } = await joinCluster({ dir, thread: false, config: { storage: { type } } });
  for (let i = 0; i < 50; i++) await kv.set(`card/${i}`, value);
  await stop();
  expect(filesWithValue(dir)).not.toEqual([]);
  const security = { enable_encryption: true, encryption_key: 'ab'.repeat(32), previous_encryption_keys: ['none'] };
  const consensus = {
    node_id: 'a',
    bind_addr: '127.0.0.1',
    storage: { type, path: dir },
    security,
    admin_api: { enabled: false },
  };
  writeFileSync(file, JSON.stringify({ consensus }));
  expect(await raft(['storage', 'rekey', '-c', file])).toMatchObject({ code: 0 });
  expect(filesWithValue(dir)).toEqual([]);
});
