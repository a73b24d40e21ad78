import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import { samplesOf } from '../src/output/samples.js';
import { allCommands } from './support/commands.js';
import { raft } from './support/shell.js';
import { StartedCluster } from './support/started.js';

/** Clears the screen twice, rings the bell, reverses the text and begins a line. */
const hostile = 'x\u001b[2J\u009b2J\u0007\u007f\u202e\r\nforged';
const rawControl = /(?!\n)[\p{Cc}\u202e]|^forged/mu;

let cluster: StartedCluster;
beforeAll(async () => {
  cluster = await StartedCluster.of(['a', 'b']);
  const security = { enable_encryption: true, encryption_key: 'ab'.repeat(32) };
  for (const node of cluster.nodes) cluster.configure(node, { security, autopilot: { stabilization_time: 0 } });
  await cluster.start();
});
afterAll(() => cluster[Symbol.asyncDispose]());

const run = (...args: string[]) => raft(args, cluster.env);
const walked = new Set<string>();

/** Runs each line with `-o json`. Arguments follow ` | `; `@` is the folder. */
async function printsJson(...lines: string[]): Promise<void> {
  for (const line of lines) {
    const [command = '', rest] = line.split(' | ');
    const args = rest?.split(' ').map((arg) => arg.replace('@', cluster.folder)) ?? [];
    const { out, notes, code } = await run('-o', 'json', '--yes', ...command.split(' '), ...args);
    expect(code, `${line}: ${notes}`).toBeOneOf([0, 2]);
    const isStream = command === 'events' || command === 'log dump';
    for (const text of isStream ? out.trim().split('\n') : [out]) {
      const hasOwnFormat = isStream || /^config (show|schema)$/.test(command);
      expect(JSON.parse(text || 'null'), line).toMatchObject(
        hasOwnFormat ? {} : { version: 1, data: expect.anything() },
      );
    }
    expect(out + notes, line).not.toMatch(rawControl);
    walked.add(command);
  }
}

it('apply and read send any JSON, and nothing that is broken or would be rounded', async () => {
  expect((await run('apply', '{"type":"set","key":"whole","value":[1]}')).code).toBe(0);
  expect((await run('read', '{"type":"get","key":"whole"}')).out).toContain('"value":[1]');
  for (const [args, message] of [
    [['apply', 'set', '{"key":"n","value":12345678901234567890}'], '12345678901234567890'],
    [['apply', 'set', '{key:n,value:1}'], 'the payload is not valid JSON'],
    [['apply', '{"type":"set"', '}'], 'a whole command is one argument'],
    [['apply', '--raw', '1e999'], '1e999'],
    [['read', ' [1,'], 'the query is not valid JSON'],
  ] as const) {
    const { code, notes } = await run(...args);
    expect([code, notes]).toEqual([1, expect.stringMatching(/^nothing was sent/)]);
    expect(notes).toContain(message);
  }
});

it('control characters are escaped in every format, and JSON and YAML keep the value', async () => {
  await run('apply', 'set', JSON.stringify({ key: hostile, value: hostile }));
  const query = JSON.stringify({ type: 'get', key: hostile });
  await run('context', 'add', hostile, '-e', 'localhost:1');
  const lines = [
    ['read', query],
    ['apply', hostile, '--dry-run'],
    ['member', 'promote', hostile],
    ['context', 'list'],
    ['context', 'use', hostile],
    ['certs', 'renew', hostile],
    ['status', '-e', hostile],
  ];
  for (const format of ['table', 'wide', 'json', 'yaml']) {
    for (const line of lines) {
      const { out, notes } = await run(...line, '-o', format);
      expect(out + notes).not.toMatch(rawControl);
      expect(out + notes).toContain('2J');
    }
  }
  expect(JSON.parse((await run('read', query, '-o', 'json')).out).data.value.value).toBe(hostile);
  expect(parse((await run('read', query, '-o', 'yaml')).out).data.value.value).toBe(hostile);
  expect((await run('\u001b[2J')).notes).not.toMatch(rawControl);
});

it('every command prints JSON with -o json', async () => {
  const [a, b] = cluster.nodes.map(({ port }) => `127.0.0.1:${port}`);
  const lease = (await run('lease', 'grant', '1h')).out.trim();
  await printsJson(
    ...[
      'kv put | k 1',
      'kv get | k',
      'kv list',
      'kv limits',
      'kv sizes',
      'kv del | k',
      'lease grant | 1h',
      'lease list',
      'lock | --dry-run job true',
    ],
    ...[`lease ttl | ${lease}`, `lease keep-alive | ${lease} --once`, `lease revoke | ${lease}`],
    'kv put | _coordination/cron/c/tick 0',
    ...['cron list', ...['show', 'pause', 'resume', 'run', 'remove'].map((verb) => `cron ${verb} | c`)],
    ...['list', 'show', 'pause', 'resume'].map((verb) => `queue ${verb} | q`),
    ...['queue push | q 1 --id own', 'queue cancel | q own', 'queue retention | q', 'queue workers | q'],
    ...['queue schedule | q s 0\t0\t1\t1\t* 1', 'queue schedules | q', 'queue unschedule | q s'],
    'kv put | _coordination/queue/q/workers/w {"process":"p","paused":false,"concurrency":1} --ttl 1h',
    'queue worker | q w --pause',
    ...['queue retry | q --all', 'queue remove | q --state dead'],
    ...['status', 'members', 'health', 'why', 'events', 'metrics', 'snapshot', 'leader show', 'config reload'],
    ...['wait', 'check network', 'check clock', 'check perf', 'check disk | @', 'completion | bash', 'config schema'],
    ...['config validate | @/a.json', 'config show | @/a.json', 'config reload | --dry-run'],
    ...[
      'apply | set {"key":"k","value":1}',
      'read | {"type":"get","key":"k"}',
      'backup | @/backup --plain',
      'backup verify | @/backup',
    ],
    ...['certs init | --dir @', 'certs issue | n --dir @', 'certs renew | n --dir @', 'certs inspect | @/n.crt'],
    'certs revoke | n --dir @',
    ...['context add | c -e localhost:1', 'context use | c', 'context list', 'context remove | c'],
    ...['leader stepdown | --dry-run', 'leader transfer | --to a', `member update | a ${a}`],
    ...[
      'member demote | b',
      'member promote | b',
      `member replace | b b ${b} --dry-run`,
      `member add | b ${b} --dry-run`,
    ],
    ...['member remove | b', 'dev | --dry-run', 'init | --dir @/init --dry-run'],
    ...['role add | r', 'role grant | r --read p/', 'role list', 'role revoke | r p/'],
    ...['user add | u', 'user grant | u r', 'user add-token | u', 'user list', 'user revoke | u r'],
  );
  const { id } = JSON.parse((await run('user', 'add-token', 'u', '-o', 'json')).out).data;
  await printsJson(`user remove-token | u ${id}`, 'user remove | u', 'role remove | r');
  await cluster.stop();
  const stopped = ['storage check', 'storage compact', 'storage rekey', 'log inspect', 'log verify', 'recover'];
  await printsJson(
    'recover | -c @/a.json --dry-run',
    'log dump | -c @/a.json --commands',
    ...stopped.map((command) => `${command} | -c @/a.json`),
  );
  cluster.configure(cluster.nodes[1]!, { storage: { path: join(cluster.folder, 'new') } });
  await printsJson('restore | @/backup -c @/b.json', 'start | -c @/b.json --dry-run');
  // It never ends by itself; map.test.ts covers its JSON.
  walked.add('kv watch');
  // It never ends by itself; jobs.slow.test.ts covers its JSON.
  walked.add('queue events');
  // It needs an etcd; etcd.slow.test.ts covers its JSON.
  walked.add('kv import');
  // It needs a member of joinCluster; directory.slow.test.ts covers its JSON.
  walked.add('console');
  // It needs a member with backup.directory; history.slow.test.ts covers its JSON.
  walked.add('history');
  // It has a format of its own.
  walked.add('kv export');
  expect([...walked].sort()).toEqual(allCommands().sort());

  const started = await raft(['start', '-c', cluster.nodes[0]!.file, '-o', 'json'], {}, [], AbortSignal.abort());
  expect(JSON.parse(started.out)).toMatchObject({ kind: 'started', data: { nodeId: 'a' } });
  const invalid = await run('config', 'validate', join(cluster.folder, 'n.crt'), '-o', 'json');
  expect([invalid.code, JSON.parse(invalid.out).data.valid]).toEqual([1, false]);
});

it('metrics become samples', () => {
  expect(samplesOf('# TYPE up gauge\nup 1\nb{le="+Inf",id="a\\"} \\\\b\\n"} +Inf\n')).toEqual([
    { name: 'up', labels: {}, value: 1 },
    { name: 'b', labels: { le: '+Inf', id: 'a"} \\b\n' }, value: '+Inf' },
  ]);
});
