import { expect, it } from 'vitest';
import { fileWith } from './support/files.js';
import { problemsOf } from './support/problems.js';

it.each([
  ['election: { enabled: true }', 'no effect'],
  ['election: { randomized_timeout: true }', 'no effect'],
  ['election: { pre_vote: true }', 'use raft.pre_vote'],
  ['observability: { metrics: { namespace: forge_consensus } }', 'use observability.metrics.prefix'],
  ['advanced: { gc_interval: 5m }', 'no effect'],
  ['storage: { type: badger, badger_options: { num_compactors: 4 } }', 'see storage.level'],
  ['storage: { type: boltdb, bolt_options: { no_sync: false } }', 'see storage.lmdb'],
  ['security: { encryption_key_env: KEY }', 'use security.encryption_key with'],
  ['security: { encryption_keys: [{ id: 1, key: hunter2 }] }', 'security.previous_encryption_keys'],
  ['security: { encryption_active_key_id: 1 }', 'for the active key'],
  ['security: { allow_inline_encryption_key: true }', 'no effect'],
  ['security: { encryption_migrate_plaintext: true }', 'use none as one of'],
  ['transport: { type: http }', 'use tcp or grpc'],
  ['join: true', 'list the host:port of members'],
  ['join: false', 'remove'],
])("Forge's %s is rejected with its counterpart, and is not taken for a typing mistake", async (setting, advice) => {
  const problems = await problemsOf(fileWith(`extensions:\n  consensus:\n    node_id: a\n    ${setting}\n`));
  expect(problems).toEqual([
    expect.objectContaining({ line: 4, nearest: null, message: expect.stringContaining(advice) }),
  ]);
  expect(problems[0].message).toContain('Forge');
  expect(JSON.stringify(problems)).not.toContain('hunter2');
});
