import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Config, createNode } from '@raft/config';
import { expect, it, onTestFinished } from 'vitest';
import { type Addend, Sum } from '../../../tooling/vitest/sum.ts';
import { besideOthers } from './support/environment.js';
import { temporaryDirectory } from './support/files.js';
import { outcomeOf } from './support/outcome.js';

/** Restarts a node on the same files, for one command each time. */
function runsIn(path: string) {
  return async (security: Config['security'], addend: Addend): Promise<number> => {
    const config: Config = {
      node_id: 'a',
      peers: [{ id: 'a', address: 'memory', port: 1 }],
      raft: { heartbeat_interval: 20, election_timeout_min: 100, election_timeout_max: 200 },
      transport: { type: 'memory' },
      storage: { path },
      security: { enable_encryption: true, ...security },
    };
    const node = await createNode(config, { env: besideOthers, stateMachine: new Sum() });
    onTestFinished(() => node.stop());
    await node.start();
    const { value } = await node.apply(addend);
    await node.stop();
    return value;
  };
}

it('security.enable_encryption hides what is stored from whoever has no key, and keys can be changed', async () => {
  const path = temporaryDirectory();
  const run = runsIn(path);
  const first = 'ab'.repeat(32);
  const second = Buffer.alloc(32, 7).toString('base64');
  expect(await run({ encryption_key: first }, 'plaintext')).toBe(9);
  for (const file of readdirSync(path)) expect(readFileSync(join(path, file), 'latin1')).not.toContain('plaintext');
  expect(await outcomeOf(run({ encryption_key: second }, 1))).toBe('RAFT_INVALID_CONFIG');
  expect(await run({ encryption_key: second, previous_encryption_keys: [first] }, 1)).toBe(10);
}, 60_000);

it('security.previous_encryption_keys takes none for what was stored without encryption', async () => {
  const run = runsIn(temporaryDirectory());
  const key = 'ab'.repeat(32);
  expect(await run({ enable_encryption: false }, 1)).toBe(1);
  expect(await outcomeOf(run({ encryption_key: key }, 1))).toBe('RAFT_INVALID_CONFIG');
  expect(await run({ encryption_key: key, previous_encryption_keys: ['none'] }, 1)).toBe(2);
}, 60_000);
