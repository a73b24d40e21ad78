/** Every store through the kit, and a process that is killed again and again while it writes. */
import { checkArguments, forms, readArguments, rejectArguments } from '../../scripts/lib/arguments.mjs';
import { passes } from '../lib/parts.mjs';

/** The tests of each store. A package tests all its drivers or engines. @type {Record<string, string>} */
const tests = {
  'better-sqlite3': 'storage-sqlite/test',
  sqlite3: 'storage-sqlite/test',
  leveldb: 'storage-level/test',
  rocksdb: 'storage-level/test',
  lmdb: 'storage-lmdb/test',
  postgres: 'storage-postgres/test',
  encrypted: 'security/test/encryption',
};

/** @param {{ args: string[] }} context */
export async function run({ args }) {
  const usage = 'usage: npm run verify -- storage [--kills N] [--only STORE,...]';
  const all = Object.keys(tests).join(',');
  const { values } = readArguments(usage, {
    args,
    options: { kills: { type: 'string', default: '200' }, only: { type: 'string', default: all } },
  });
  checkArguments({ kills: values.kills }, forms.count, usage);
  const chosen = values.only
    .split(',')
    .map((name) => tests[name] ?? rejectArguments(`--only takes some of ${all}`, usage));
  const failed = [];
  for (const folder of new Set(chosen)) {
    if (!(await passes(`packages/${folder}/conformance`, { RAFT_STORAGE_KILLS: values.kills }))) failed.push(folder);
  }
  return { passed: failed.length === 0, failed };
}
