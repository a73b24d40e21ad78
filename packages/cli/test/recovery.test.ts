import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { Cluster } from './support/cluster.js';
import { raft } from './support/shell.js';

const folder = mkdtempSync(join(tmpdir(), 'raft-recovery-'));
afterAll(() => rmSync(folder, { recursive: true }));

const backup = join(folder, 'cluster.backup');

function configuration(id: string): string {
  const file = join(folder, `${id}.yaml`);
  const storage = `  storage:\n    type: sqlite\n    path: ${join(folder, id)}\n`;
  writeFileSync(file, `consensus:\n  node_id: ${id}\n  cluster_id: copy\n  advertise_addr: 127.0.0.1\n${storage}`);
  return file;
}

it('a backup of a cluster is restored into the storage of a new one', async () => {
  await using cluster = await Cluster.start(['a', 'b', 'c']);
  const env = { RAFT_ENDPOINT: cluster.members[0]!.server.url };
  await expect.poll(async () => (await raft(['apply', 'set', '{"key":"x","value":7}'], env)).code).toBe(0);
  expect(await raft(['backup', backup], env)).toMatchObject({ code: 0, out: `${backup} is intact\n` });
  expect(readdirSync(folder)).toEqual(['cluster.backup']);
  expect(statSync(backup).mode & 0o077, 'others cannot read it').toBe(0);

  const config = ['-c', configuration('d')];
  const missing = await raft(['restore', join(folder, 'none'), ...config, '-y']);
  expect([missing.code, missing.notes]).toEqual([1, expect.stringContaining('no such file')]);
  const restored = await raft(['restore', backup, ...config, '-y']);
  expect(restored).toMatchObject({ code: 0, notes: '', out: expect.stringContaining('d has the state of entry') });
  expect((await raft(['restore', backup, ...config, '-y'])).code).toBe(1);
  expect(await raft(['storage', 'check', ...config])).toMatchObject({ code: 0, out: 'no corruption was found\n' });
  expect(await raft(['storage', 'compact', ...config])).toMatchObject({ code: 0, out: 'compacted\n' });
  expect((await raft(['storage', 'rekey', ...config])).notes).toContain('encrypt');

  const tried = await raft(['recover', ...config, '--dry-run']);
  expect([tried.code, tried.notes]).toEqual([2, expect.stringContaining('the cluster had d')]);
  expect((await raft(['recover', ...config], {}, ['d'])).code).toBe(0);
}, 60_000);
