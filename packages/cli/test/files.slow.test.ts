import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createStorage } from '@raft/config';
import { createAuthority } from '@raft/security';
import { afterAll, expect, it } from 'vitest';
import { raft } from './support/shell.js';

const folder = mkdtempSync(join(tmpdir(), 'raft-cli-'));
afterAll(() => rmSync(folder, { recursive: true }));

it('certificates are made, renewed and shown', async () => {
  const dir = ['--dir', join(folder, 'certs')];
  expect((await raft(['certs', 'init', ...dir])).code).toBe(0);
  expect((await raft(['certs', 'issue', 'node-1', '10.0.0.1', ...dir])).code).toBe(0);
  expect((await raft(['certs', 'init', ...dir])).notes).toContain('already exists');
  expect((await raft(['certs', 'renew', 'node-1', ...dir])).code).toBe(0);
  const { out, code } = await raft(['certs', 'inspect', join(folder, 'certs', 'node-1.crt')]);
  expect([code, out]).toEqual([0, expect.stringMatching(/CN=node-1 +\d+/)]);
}, 60_000);

it('a certificate that is not valid yet fails the inspection', async () => {
  const file = join(folder, 'early.crt');
  writeFileSync(file, (await createAuthority({ keyBits: 2048, notBefore: new Date(Date.now() + 7_200_000) })).cert);
  expect(await raft(['certs', 'inspect', file])).toMatchObject({
    code: 2,
    notes: expect.stringContaining('not valid before'),
  });
}, 60_000);

it('a node without a storage.type keeps its LevelDB data, and one with a type rejects them', async () => {
  const file = join(folder, 'level.yaml');
  const configure = (type: string) =>
    writeFileSync(file, `consensus: { node_id: a, bind_addr: localhost, storage: { ${type} path: ${folder}/level } }`);
  configure('type: level,');
  const { storage } = await createStorage(file, { env: {} });
  await storage.open();
  await storage.close();
  configure('');
  expect(await raft(['storage', 'compact', '-c', file])).toMatchObject({ code: 0 });
  expect(await raft(['start', '-c', file, '--dry-run'])).toMatchObject({ code: 0 });
  expect((await raft(['config', 'show', file])).out).toContain('type: level');
  configure('type: sqlite,');
  expect((await raft(['start', '-c', file])).notes).toContain('holds data of type level');
});

it('a configuration file is checked and shown, its secrets masked', async () => {
  const file = join(folder, 'raft.yaml');
  writeFileSync(file, 'consensus:\n  node_id: a\n  security:\n    cluster_secret: hush-hush-hush-hush\n');
  expect((await raft(['config', 'validate', file])).out).toContain('is valid');
  const { out } = await raft(['config', 'show', file]);
  expect(out).toContain('node_id: a');
  expect(out).not.toContain('hush');
  writeFileSync(file, 'consensus:\n  node_idd: a\n');
  const wrong = await raft(['config', 'validate', file]);
  expect([wrong.code, wrong.notes]).toEqual([1, expect.stringContaining('node_id')]);
  expect(JSON.parse((await raft(['config', 'schema'])).out)).toHaveProperty('$schema');
});

it('validate exits with 0 for notes and 2 for warnings, and accepts the output of show', async () => {
  const file = join(folder, 'notes.yaml');
  const security = '{ enable_mtls: yes, cert_file: /nope/a, key_file: /nope/b, ca_file: /nope/c }';
  writeFileSync(file, `consensus:\n  node_id: a\n  storage: { type: badger }\n  security: ${security}\n`);
  const validate = (...flags: string[]) => raft(['config', 'validate', file, ...flags]);
  expect(await validate()).toMatchObject({
    code: 0,
    notes: expect.stringContaining('"/nope/c", which does not exist'),
  });
  expect((await validate('--strict')).code).toBe(2);
  expect(JSON.parse((await validate('-o', 'json')).out).data.warnings).toHaveLength(4);
  expect(await raft(['start', '-c', file])).toMatchObject({ code: 1, notes: expect.stringContaining('/nope/b') });
  writeFileSync(file, (await raft(['config', 'show', file])).out);
  expect((await validate()).code).toBe(0);
  writeFileSync(file, 'consensus: { node_id: a, bind_addr: localhost, storage: { sync_writes: off } }');
  expect((await validate()).code).toBe(2);
  writeFileSync(file, 'consensus: { node_id: a }');
  expect(await validate()).toMatchObject({ code: 1, notes: expect.stringContaining('cluster_secret must be set') });
});

it('the disk is measured', async () => {
  expect((await raft(['check', 'disk', folder])).out).toMatch(/^(PASS|FAIL): a synced write takes [\d.]+ ms/);
});

it('completion scripts list the commands', async () => {
  for (const shell of ['bash', 'zsh', 'fish']) expect((await raft(['completion', shell])).out).toContain('member');
  expect((await raft(['completion', 'cmd'])).code).toBe(1);
});

it('an unknown command is an error that says so', async () => {
  expect(await raft(['statsu'])).toMatchObject({ code: 1, notes: expect.stringContaining('status') });
});

it('certs init keeps the keys of a new directory out of git, and init accepts its own leftover .gitignore', async () => {
  const certs = join(folder, 'new-certs');
  const cluster = mkdtempSync(join(folder, 'cluster-'));
  await raft(['certs', 'init', '--dir', certs]);
  expect(readFileSync(join(certs, '.gitignore'), 'utf8')).toBe('*.key\n');
  writeFileSync(join(cluster, '.gitignore'), 'mine');
  expect((await raft(['init', '--dir', cluster, 'a=127.0.0.1'])).notes).toContain('is not empty');
  writeFileSync(join(cluster, '.gitignore'), '# Keys and tokens of a cluster.\n*\n');
  expect(await raft(['init', '--dir', cluster, 'a=127.0.0.1'])).toMatchObject({ code: 0 });
});
