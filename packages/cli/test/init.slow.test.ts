import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadConfig } from '@raft/config';
import { inspectCertificates } from '@raft/security';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { freePortFlags, variablesOf } from './support/init.js';
import { raft } from './support/shell.js';

const folder = mkdtempSync(join(tmpdir(), "raft init's-"));
afterAll(() => rmSync(folder, { recursive: true }));

const filesIn = (dir: string) =>
  readdirSync(dir, { recursive: true, encoding: 'utf8' })
    .map((name) => join(dir, name))
    .filter((path) => statSync(path).isFile());

it('the cluster of `raft init` starts without a warning, and is closed to anybody without its files', async () => {
  const dir = join(folder, 'local');
  const ports = await freePortFlags();
  const { nodes, env: file } = JSON.parse((await raft(['init', '--dir', dir, '-o', 'json', ...ports])).out).data;
  expect(filesIn(dir).filter((path) => statSync(path).mode & 0o077)).toEqual([]);
  const env = variablesOf(file);

  const stop = new AbortController();
  for (const { config } of nodes) {
    expect(await raft(['config', 'validate', '--strict', config], env)).toMatchObject({ code: 0 });
  }
  const runs = nodes.map(({ config }) => raft(['start', '-c', config], env, [], stop.signal));
  onTestFinished(async () => void (await Promise.all([stop.abort(), ...runs])));
  await expect.poll(() => raft(['kv', 'put', 'a', 'hunter2'], env), { timeout: 60_000 }).toMatchObject({ code: 0 });
  expect((await raft(['kv', 'get', 'a'], { ...env, RAFT_TOKEN: undefined })).notes).toContain('set RAFT_TOKEN');
  const certificate = ['--cert', join(dir, 'certs/admin.crt'), '--key', join(dir, 'certs/admin.key')];
  expect((await raft(['kv', 'get', 'a', ...certificate], { ...env, RAFT_TOKEN: undefined })).out).toBe('hunter2\n');
  const monitoring = { ...env, RAFT_TOKEN: readFileSync(join(dir, 'n1/metrics-token'), 'utf8').trim() };
  expect(await raft(['metrics'], monitoring)).toMatchObject({ code: 0 });
  for (const command of ['status', 'health']) expect((await raft([command], monitoring)).out, command).toContain('n1');
  expect((await raft(['kv', 'get', 'a'], monitoring)).notes).toContain('has the role monitor');
  const backup = join(dir, 'cluster.backup');
  expect(await raft(['backup', backup], env)).toMatchObject({ code: 0, notes: '' });
  const plain = await raft(['backup', join(folder, 'plain.backup')], { ...env, RAFT_BACKUP_KEY: undefined });
  expect(plain).toMatchObject({ code: 1, notes: expect.stringContaining('--backup-key') });
  const several = await raft(['certs', 'renew', 'n1', 'n2', 'n3', '--dir', join(dir, 'certs')]);
  expect(several.notes).toContain('nothing was written: n2 has a certificate of its own');
  expect((await raft(['certs', 'renew', 'n1', '--dir', join(dir, 'certs')])).code).toBe(0);
  stop.abort();
  expect(await Promise.all(runs)).toMatchObject([{ code: 0 }, { code: 0 }, { code: 0 }]);
  expect(filesIn(dir).filter((path) => readFileSync(path).includes('hunter2'))).toEqual([]);
}, 120_000);

it("its files stay out of any git repository, and out of the image's build", async () => {
  const repository = join(folder, 'repository');
  execFileSync('git', ['init', '-q', repository]);
  expect(await raft(['init', '--dir', join(repository, 'any-name')])).toMatchObject({ code: 0 });
  expect(execFileSync('git', ['add', '--all', '--dry-run'], { cwd: repository, encoding: 'utf8' })).toBe('');
  const [, usualDir] = /--dir .*?default:\s+"(.+?)"/s.exec((await raft(['init', '--help'])).out);
  const ignored = readFileSync(new URL('../../../deploy/Dockerfile.dockerignore', import.meta.url), 'utf8');
  expect(ignored.split('\n')).toContain(`**/${usualDir}`);
});

it('the folder of a node on another machine has what its configuration names, and no key of the authority', async () => {
  const dir = join(folder, 'remote');
  const { out, notes } = await raft(['init', '--dir', dir, 'east=raft.example', 'fd00::2']);
  expect([out, notes]).toEqual([
    expect.stringContaining('to /etc/raft on raft.example'),
    expect.stringContaining('odd number'),
  ]);
  const text = readFileSync(join(dir, 'n2/node.yaml'), 'utf8');
  const named = new Set(text.match(/(?<=\/etc\/raft\/)\S+/g));
  expect(readdirSync(join(dir, 'n2')).sort()).toEqual([...named, 'node.yaml'].sort());
  expect(named).not.toContain('ca.key');
  expect(inspectCertificates(readFileSync(join(dir, 'east/east.crt'), 'utf8'))[0].hosts).toEqual([
    'east',
    'raft.example',
  ]);
  const { config } = await loadConfig(parse(text.replaceAll('/etc/raft', join(dir, 'n2'))), { env: {} });
  expect(config).toMatchObject({
    bind_addr: '::',
    bind_port: 7000,
    peers: [{ address: 'raft.example' }, { address: 'fd00::2' }],
  });
}, 60_000);

it.each([
  ['a.example:7000', 'without a port'],
  ['0.0.0.0', 'only for listening'],
  ['a.example 127.0.0.1', 'loopback'],
  ['a.example a.example', 'its own machine'],
  ['a=x.example A=y.example', 'its own id'],
  ['../a=x.example', 'the id'],
  ['ca=x.example', 'the id'],
  ['--peer-port 8079', 'must differ'],
  ['--etcd 65535', 'at most 65535'],
  ['--cluster-id=', '--cluster-id'],
])('init %s writes nothing', async (args, message) => {
  const result = await raft(['init', '--dir', join(folder, 'none'), ...args.split(' ')]);
  expect(result).toMatchObject({ code: 1, notes: expect.stringContaining(message) });
  expect(readdirSync(folder)).not.toContain('none');
});
