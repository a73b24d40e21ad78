import {
  appendFileSync,
  copyFileSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
// `raft start` loads it on demand, and compiling it must not count towards the wait for the first write.
import '@raft/node/internal';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { freePortFlags, variablesOf } from './support/init.js';
import { raft } from './support/shell.js';

const runbook = readFileSync(new URL('../../../docs/guides/operations.md', import.meta.url), 'utf8');
/** Every command that the runbook prints, in a sentence or in a block. */
const commands = new Set(
  [...runbook.matchAll(/`(raft\s[^`]+)`|^ *(raft .+)$/gm)].map(([, inline, line]) =>
    (inline ?? line)!.replace(/\s+/g, ' '),
  ),
);
const notRun = new Set(commands);
const folder = mkdtempSync(join(tmpdir(), 'raft-runbook-'));
const nodes = new Map();
const patiently = { timeout: 30_000, interval: 100 };
const certifying = { n2: 'raft certs renew n2 10.0.0.4', n4: 'raft certs issue n4 10.0.0.4' };
let movedAside = 0;
/** That of the scheduled backups, and the index for `raft restore --before`. */
const backupKey = 'cd'.repeat(32);
let mistake = '';

afterAll(async () => {
  await stop(...nodes.keys());
  rmSync(folder, { recursive: true });
});

function freePort() {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address();
      server.close(() => resolve(port));
    });
  });
}

function configure(ids, securityOf = () => ({}), listed = ids, more = {}) {
  const peers = listed.map((id) => ({ id, address: '127.0.0.1', port: nodes.get(id).port }));
  for (const id of ids) {
    const { port, adminPort } = nodes.get(id);
    const consensus = {
      node_id: id,
      bind_addr: '127.0.0.1',
      bind_port: port,
      peers,
      ...more,
      transport: { type: 'tcp' },
      admin_api: { bind_port: adminPort, allow_unauthenticated: securityOf(id)?.enable_encryption },
      raft: { heartbeat_interval: '50ms', election_timeout_min: '500ms', election_timeout_max: '1s' },
      autopilot: { stabilization_time: '100ms' },
      storage: { path: join(folder, id) },
      security: securityOf(id),
      backup: { directory: join(folder, 'backups'), encryption_key: backupKey },
    };
    if (!nodes.get(id).running) writeFileSync(join(folder, `${id}.yaml`), JSON.stringify({ consensus }));
  }
}

const envOf = (id) => ({ RAFT_ENDPOINT: `http://127.0.0.1:${nodes.get(id).adminPort}/consensus` });

/** The arguments of a command of the runbook, for node `id`: its files lie in the folder, and its addresses on loopback. */
function printed(command, id) {
  expect(commands).toContain(command);
  notRun.delete(command);
  const words = command.split(' ').slice(1);
  // These work in the current directory, which the test shares with others.
  if (/^raft certs (?!inspect)/.test(command)) words.push('--dir', join(folder, 'certs'));
  if (command === 'raft check disk') words.push(folder);
  if (words[0] === 'init') return [...words, '--dir', join(folder, 'new')];
  return words.map((word, i) => {
    if (word.endsWith(':7000')) return `127.0.0.1:${nodes.get(words[i - 1])?.port}`;
    if (word.endsWith('.yaml')) return join(folder, `${id}.yaml`);
    if (word === 'n1' && words[0] === 'certs') return id;
    if (word === 'INDEX') return mistake;
    if (word === 'backups') return join(folder, word);
    if (word === 'SIZE') return '64MiB';
    if (word === '10.0.0.1') return '127.0.0.1';
    return word.includes('.backup') || word === 'backup-key' || word.startsWith('certs/') ? join(folder, word) : word;
  });
}

/** Exit codes of a command whose result depends on the load of this machine. */
const anyVerdict = expect.toBeOneOf([0, 2]);

async function run(command, id = 'n1', code = 0) {
  // As admin.env has it, once `raft init` has made the key.
  const key = join(folder, 'backup-key');
  const env = { ...(!command.includes(' -c ') && envOf(id)), ...(existsSync(key) && { RAFT_BACKUP_KEY: key }) };
  const result = await raft([...printed(command, id), '--yes'], env);
  expect(result, `${command}: ${result.notes}`).toMatchObject({ code });
  return result;
}

function launch(id, words) {
  const controller = new AbortController();
  nodes.get(id).running = { controller, ended: raft(words, {}, [], controller.signal) };
}

function start(...ids) {
  for (const id of ids) launch(id, printed('raft start -c n1.yaml', id));
}

async function stop(...ids) {
  for (const node of ids.map((id) => nodes.get(id))) {
    node.running?.controller.abort();
    await node.running?.ended;
    node.running = undefined;
  }
}

function moveAside(...ids) {
  for (const id of ids) renameSync(join(folder, id), join(folder, `aside-${++movedAside}`));
}

/** Until these are the healthy voters, and each of them reads the value. */
async function expectCluster(...ids) {
  const voters = async () => {
    const { code, out, notes } = await raft([...printed('raft status'), '-o', 'json'], envOf(ids[0]));
    if (code !== 0) return notes || out;
    return JSON.parse(out)
      .data.flatMap(({ id, suffrage }) => (suffrage === 'voter' ? id : []))
      .sort();
  };
  await expect.poll(voters, patiently).toEqual(ids);
  for (const id of ids) {
    const read = async () => (await raft(['read', '{"type":"get","key":"kept"}', '--timeout', '2s'], envOf(id))).out;
    await expect.poll(read, patiently).toContain('before');
  }
}

it('the procedures of the runbook work as they are printed', async () => {
  for (const id of ['n1', 'n2', 'n3', 'n4']) nodes.set(id, { port: await freePort(), adminPort: await freePort() });
  const three = ['n1', 'n2', 'n3'];
  configure(three);
  start(...three);
  const write = async () => (await raft(['apply', 'set', '{"key":"kept","value":"before"}'], envOf('n1'))).code;
  await expect.poll(write, patiently).toBe(0);
  await expectCluster(...three);

  configure(['n4'], undefined, []);
  const joinAt = three.map((id) => `127.0.0.1:${nodes.get(id).port}`).join();
  const joining = printed('raft start -c n4.yaml --join 10.0.0.1:7000,10.0.0.2:7000,10.0.0.3:7000', 'n4');
  launch('n4', [...joining.slice(0, -1), joinAt]);
  await expectCluster(...three, 'n4');
  await run('raft member remove n4');
  await stop('n4');
  moveAside('n4');
  start('n4');
  await run('raft member add n4 10.0.0.4:7000');
  await expectCluster(...three, 'n4');
  await run('raft leader stepdown');
  await run('raft member remove n4');
  await stop('n4');
  await expectCluster(...three);

  moveAside('n4');
  start('n4');
  await run('raft member replace n2 n4 10.0.0.4:7000 --wait');
  await stop('n2');
  await expectCluster('n1', 'n3', 'n4');
  // Back to the three members that the other procedures name.
  moveAside('n2');
  start('n2');
  const back = ['member', 'replace', 'n4', 'n2', `127.0.0.1:${nodes.get('n2').port}`, '--yes'];
  expect(await raft(back, envOf('n1'))).toMatchObject({ code: 0 });
  await stop('n4');
  await expectCluster(...three);

  await stop('n2');
  moveAside('n2');
  await run('raft member replace n2 n2 10.0.0.4:7000');
  start('n2');
  await expectCluster(...three);

  await run('raft member update n2 10.0.1.2:7000');
  for (const command of ['raft health', 'raft check network', 'raft check disk']) await run(command, 'n1', anyVerdict);
  await run('raft lock NAME --wait 0 -- true');
  expect((await raft(['kv', 'put', 'KEY', '1'], envOf('n1'))).code).toBe(0);
  await run('raft kv del KEY');

  await stop(...three);
  for (const id of three) nodes.get(id).port = await freePort();
  configure(three);
  start(...three);
  await run('raft wait');
  await expectCluster(...three);

  await run('raft certs init');
  for (const id of three) await run('raft certs issue n1 10.0.0.1', id);
  await stop(...three);
  const tls = (id) => {
    const [cert_file, key_file, ca_file] = [`${id}.crt`, `${id}.key`, 'ca.crt'].map((name) =>
      join(folder, 'certs', name),
    );
    return { enable_mtls: true, cert_file, key_file, ca_file };
  };
  const encrypted = { enable_encryption: true, encryption_key: 'ab'.repeat(32) };
  configure(three, (id) => ({ ...tls(id), ...encrypted, previous_encryption_keys: ['none'] }));
  for (const id of three) {
    await run('raft storage rekey -c n1.yaml', id);
  }
  configure(three, (id) => ({ ...tls(id), ...encrypted }));
  start(...three);
  await expectCluster(...three);
  await run('raft certs inspect certs/n1.crt');
  await run('raft certs renew n1');
  await run('raft config reload');
  await expectCluster(...three);

  await run('raft kv limits');
  await run('raft kv sizes');
  await run('raft kv del PREFIX --prefix');
  await run('raft kv limits --quota SIZE');
  await run('raft snapshot');
  await run('raft init 10.0.0.1 10.0.0.2 10.0.0.3');
  renameSync(join(folder, 'new/backup-key'), join(folder, 'backup-key'));
  await run('raft backup cluster.backup --backup-key backup-key');
  await run('raft backup cluster.backup');
  await run('raft backup verify cluster.backup');
  await stop(...three);
  await run('raft storage compact -c n1.yaml');
  moveAside(...three);
  for (const id of three) await run('raft restore cluster.backup -c n1.yaml', id);
  start(...three);
  await expectCluster(...three);

  expect((await raft(['kv', 'del', 'kept'], envOf('n1'))).code).toBe(0);
  appendFileSync(join(folder, 'backup-key'), `\n${backupKey}`);
  const wrongLine = async () => /^(\d+) .*"delete".*"kept"/m.exec((await run('raft history backups --since 10m')).out);
  mistake = (await vi.waitUntil(wrongLine, patiently))[1];
  await stop(...three);
  moveAside(...three);
  for (const id of three) await run('raft restore backups --before INDEX -c n1.yaml', id);
  start(...three);
  await expectCluster(...three);

  await stop(...three);
  moveAside(...three);
  const alone = 'raft restore cluster.backup -c n1.yaml --alone';
  expect((await run(alone, 'n1', 1)).notes).toContain('leave out --alone');
  const shared = ['n2', 'n1', 'n3'].map((id) => `127.0.0.1:${nodes.get(id).port}`);
  configure(three, (id) => ({ ...tls(id), ...encrypted }), [], { join: shared });
  expect((await run(alone, 'n1', 1)).notes).toContain(`comes first in join, at ${shared[0]}`);
  for (const id of ['n1', 'n3']) {
    expect((await run('raft restore cluster.backup -c n1.yaml', id)).out).toContain('first of that list with --alone');
  }
  await run(alone, 'n2');
  start(...three);
  await expectCluster(...three);

  await stop('n2', 'n3');
  await expect.poll(async () => (await run('raft why')).out, patiently).toContain('raft recover');
  await run('raft backup last.backup --stale');
  await stop('n1');
  const { notes } = await run('raft recover -c n1.yaml --dry-run', 'n1', 2);
  expect(notes).toMatch(/may lose these writes.*:\n- any entries/);
  await run('raft recover -c n1.yaml');
  start('n1');
  await expectCluster('n1');
  // Without their arguments, the first three name a command, and are no step. The next test runs the others.
  expect(notRun).toEqual(new Set(['raft start', 'raft init', 'raft cron run', ...Object.values(certifying)]));
}, 180_000);

// Other systems have only one loopback address.
it.runIf(process.platform === 'linux').each([
  ['address', 'n2'],
  ['id', 'n4'],
])('a node of `raft init` is replaced by one with a new %s', { timeout: 180_000 }, async (what, id) => {
  const at = (...names) => join(folder, what, ...names);
  const flags = await freePortFlags();
  const port = Number(flags[flags.indexOf('--peer-port') + 1]) + 1;
  await raft(['init', '127.0.0.1', '127.0.0.2', '127.0.0.3', '--dir', at(), ...flags]);
  let env = variablesOf(at('admin.env'));
  const launch = (name) => {
    const controller = new AbortController();
    const ended = raft(
      ['start', '-c', at(name, 'node.yaml')],
      { RAFT_AUTOPILOT__STABILIZATION_TIME: '100ms' },
      [],
      controller.signal,
    );
    const end = async () => void (await Promise.all([controller.abort(), ended]));
    onTestFinished(end);
    return end;
  };
  const step = async (command, ...more) => {
    expect(commands).toContain(command);
    const words = command.replace('10.0.0.4', '127.0.0.4').replace(':7000', `:${port}`).split(' ').slice(1);
    const { code, notes } = await raft([...words, ...more, '--yes'], env);
    expect(code, `${command}: ${notes}`).toBe(0);
  };
  const [stopFirst, stopOld] = ['n1', 'n2', 'n3'].map(launch);
  await step('raft wait');
  expect(await raft(['kv', 'put', 'kept', 'before'], env)).toMatchObject({ code: 0 });
  const taken = await raft(['certs', 'issue', 'n2', '127.0.0.4', '--dir', at('certs')]);
  expect(taken.notes).toContain(`raft certs renew n2 127.0.0.4 --dir ${at('certs')}`);

  await stopOld();
  renameSync(at('data/n2'), at('data/aside'));
  await step(certifying[id], '--dir', at('certs'));
  renameSync(at('n2'), at(id));
  for (const file of [`${id}.crt`, `${id}.key`]) copyFileSync(at('certs', file), at(id, file));
  for (const file of [at('admin.env'), ...['n1', id, 'n3'].map((name) => at(name, 'node.yaml'))]) {
    writeFileSync(
      file,
      readFileSync(file, 'utf8')
        .replaceAll('127.0.0.2', '127.0.0.4')
        .replace(/\bn2\b/g, id),
    );
  }
  env = variablesOf(at('admin.env'));
  if (id === 'n2') await step('raft member replace n2 n2 10.0.0.4:7000');
  launch(id);
  if (id === 'n4') await step('raft member replace n2 n4 10.0.0.4:7000 --wait');
  await step('raft wait');
  const { out, notes } = await raft(['status', '-o', 'json'], env);
  expect(
    JSON.parse(out)
      .data.map((one) => one.id)
      .sort(),
  ).toEqual(['n1', id, 'n3'].sort());
  expect(notes).not.toContain('warning');

  // The read needs the new node's vote, and its certificate.
  await stopFirst();
  const read = () => raft(['kv', 'get', 'kept', '--endpoint', env.RAFT_ENDPOINT.split(',')[1]], env);
  await expect.poll(read, patiently).toMatchObject({ out: 'before\n' });
});
