import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { freePort } from './support/cluster.js';
import { allCommands } from './support/commands.js';
import { raft } from './support/shell.js';
import { StartedCluster, tokens } from './support/started.js';

/** Commands that only read, so that `--dry-run` makes no difference. */
const readOnly = [
  ...['status', 'members', 'health', 'why', 'events', 'metrics', 'read', 'completion', 'leader show', 'context list'],
  ...['config validate', 'config show', 'config schema', 'certs inspect', 'check network', 'check clock'],
  ...['backup verify', 'storage check', 'kv get', 'kv list', 'kv export', 'kv watch', 'lease ttl', 'lease list'],
  ...['queue events', 'queue schedules', 'queue workers', 'kv sizes', 'wait'],
  ...['log inspect', 'log verify', 'log dump', 'history'],
  ...['queue list', 'queue show', 'cron list', 'cron show', 'role list', 'user list', 'console'],
];

const asReader = 'the same with the role read';
/** The command, arguments that pass, and arguments that fail, with what the error says. `@` is the folder. */
const table: readonly (readonly [string, string, string, RegExp])[] = [
  ['member add', 'c 127.0.0.1:$c --learner', 'd 0.0.0.0:9', /0\.0\.0\.0/],
  ['member update', 'b 127.0.0.1:9', 'z 127.0.0.1:9', /member/],
  ['member remove', 'b', asReader, /role/],
  ['member promote', 'b', 'z', /not a member/],
  ['member demote', 'b', 'z', /not a member/],
  ['member replace', 'b c 127.0.0.1:$c', 'z c 127.0.0.1:$c', /not a member/],
  ['leader transfer', '--to b', '--to z', /not a member/],
  ['leader stepdown', '', asReader, /role/],
  ['apply', 'set {"key":"kept","value":2}', asReader, /role/],
  ['kv put', 'kept 2', 'kept 2 --if-version 0', /has version/],
  ['kv import', '@/export.jsonl', '@/empty.json', /not valid in line 1/],
  ['kv del', 'kept', asReader, /role/],
  ['kv limits', '--quota 1MiB', '--max-keys-visited 1', /from 100/],
  ['lease grant', '1h', asReader, /role/],
  ['lease keep-alive', '$lease', '999999', /no lease/],
  ['lease revoke', '$lease', asReader, /role/],
  ['lock', 'job touch @/ran', asReader, /role/],
  ['queue pause', 'mail', asReader, /role/],
  ['queue resume', 'mail', asReader, /role/],
  ['queue retry', 'mail --all', 'mail 0000000000000001', /has no job/],
  ['queue remove', 'mail --state waiting', asReader, /role/],
  ['queue push', 'mail 1', asReader, /role/],
  ['queue cancel', 'mail own', 'mail other', /has no job/],
  ['queue schedule', 'mail new 0\t0\t1\t1\t* 1', 'mail new often 1', /often/],
  ['queue unschedule', 'mail yearly', 'mail other', /has no schedule/],
  ['queue retention', 'mail --state dead --max-count 1', asReader, /role/],
  ['queue worker', 'mail w --pause', 'mail other --pause', /has no worker/],
  ['cron pause', 'report', asReader, /role/],
  ['cron resume', 'report', 'other', /no schedule/],
  ['cron run', 'report', asReader, /role/],
  ['cron remove', 'report', asReader, /role/],
  ['role add', 'new --read x/', 'team', /exists already/],
  ['role grant', 'team --write y/', asReader, /role/],
  ['role revoke', 'team x/', 'team y/', /no permission/],
  ['role remove', 'team', 'other', /no role/],
  ['user add', 'new --role team', 'app', /exists already/],
  ['user grant', 'app root', 'app other', /no role/],
  ['user revoke', 'app team', 'app root', /does not have/],
  ['user add-token', 'app', 'other', /no user/],
  ['user remove-token', 'app $token', 'app 00000000', /no token/],
  ['user remove', 'app', asReader, /role/],
  ['snapshot', '', asReader, /role/],
  ['check perf', '', asReader, /role/],
  ['check disk', '@', '@/missing', /missing/],
  ['config reload', '', asReader, /role/],
  ['backup', '@/backup', asReader, /role/],
  ['restore', '@/backup -c @/empty.json', '@/empty.json -c @/empty.json', /backup/],
  ['recover', '-c @/stopped.json', '-c @/empty.json', /there is no/],
  ['storage compact', '-c @/stopped.json', '-c @/a.json', /in use/],
  ['storage rekey', '-c @/stopped.json', '-c @/empty.json', /there is no/],
  ['init', '--dir @/fresh', '--dir @', /not empty/],
  ['start', '-c @/empty.json', '-c @/missing.json', /missing/],
  ['dev', '--data @/dev', '--nodes 0', /whole number/],
  ['certs init', '--dir @/new', '--dir @/certs', /already exists/],
  ['certs issue', 'b --dir @/certs', 'a --dir @/certs', /already exists/],
  ['certs revoke', 'a --dir @/certs', 'b --dir @/certs', /b\.crt/],
  ['certs renew', 'a --dir @/certs', 'b --dir @/certs', /b\.(crt|key)/],
  ['context add', 'other --endpoint http://127.0.0.1:9', 'other', /--endpoint/],
  ['context use', 'second', 'other', /no context/],
  ['context remove', 'first', 'other', /no context/],
];

let cluster: StartedCluster;
/** A node that waits to be added. */
let spare: StartedCluster;
const stopSpare = new AbortController();
let lease = '';
let tokenId = '';
let spareRun: Promise<unknown>;

function run(line: string, env: Record<string, string> = {}) {
  const words = line
    .replace('$lease', lease)
    .replace('$token', tokenId)
    .replaceAll('$c', String(spare.nodes[0]!.port))
    .split(' ')
    .filter(Boolean);
  const args = words.map((word) => word.replace('@', cluster.folder));
  // These read a configuration, which RAFT_… variables would override.
  return raft(['--yes', ...args], line.includes(' -c ') ? {} : { ...cluster.env, ...env });
}

beforeAll(async () => {
  cluster = await StartedCluster.of(['a', 'b']);
  spare = await StartedCluster.of(['c']);
  spare.configure(spare.nodes[0]!, { peers: [] });
  spareRun = raft(['start', '-c', spare.nodes[0]!.file], {}, [], stopSpare.signal);
  // The commands share an event loop with the nodes. Their stalls must not cause an election, which would count as a change.
  const patient = { heartbeat_interval: '100ms', election_timeout_min: '8s', election_timeout_max: '10s' };
  for (const node of cluster.nodes) cluster.configure(node, { raft: patient });
  await cluster.start();
  for (const name of ['empty', 'stopped']) {
    const security = { enable_encryption: true, encryption_key: 'ab'.repeat(32) };
    const consensus = {
      node_id: 'x',
      advertise_addr: '127.0.0.1',
      storage: { path: join(cluster.folder, name) },
      security,
      admin_api: { enabled: false },
    };
    writeFileSync(join(cluster.folder, `${name}.json`), JSON.stringify({ consensus }));
  }
  writeFileSync(join(cluster.folder, 'export.jsonl'), '{"key":"kept","value":2}');
  const contexts = ['first', 'second'].map((name) => `context add ${name} --endpoint http://127.0.0.1:9`);
  const files = [
    'backup @/backup',
    'restore @/backup -c @/stopped.json',
    'certs init --dir @/certs',
    'certs issue a --dir @/certs',
  ];
  for (const line of [
    ...files,
    ...contexts,
    'apply set {"key":"kept","value":1}',
    'kv put _coordination/cron/report/tick 0',
    'queue push mail 1 --id own',
    'queue schedule mail yearly 0\t0\t1\t1\t* 1',
    'kv put _coordination/queue/mail/workers/w {"process":"p","paused":false,"concurrency":1} --ttl 1h',
    'role add team --read x/',
    'user add app --role team',
  ]) {
    expect(await run(line), line).toMatchObject({ code: 0 });
  }
  lease = (await run('lease grant 1h')).out.trim();
  tokenId = JSON.parse((await run('user add-token app -o json')).out).data.id;
}, 120_000);

afterAll(async () => {
  stopSpare.abort();
  await spareRun;
  await Promise.all([cluster[Symbol.asyncDispose](), spare[Symbol.asyncDispose]()]);
});

async function get(path: string): Promise<unknown> {
  const headers = { authorization: `Bearer ${tokens.admin}` };
  return (await fetch(cluster.env.RAFT_ENDPOINT + path, { headers })).json();
}

/** All that a command could change. The files of stores are left out: they change when they are opened. */
async function everything() {
  const names = readdirSync(cluster.folder, { recursive: true, encoding: 'utf8' }).filter(
    (name) => !name.includes('raft.db'),
  );
  const files = names.map((name) => {
    const path = join(cluster.folder, name);
    return [name, statSync(path).isFile() && readFileSync(path, 'base64')];
  });
  // The log grows by itself while a lease runs, so commands and configurations are counted. The read brings the node up to date.
  expect(await run('read {"type":"count"}')).toMatchObject({ code: 0 });
  const { stats, cluster: members } = await get('/status');
  const stored = (await run('log inspect -o json -c @/stopped.json')).out;
  expect(stored).not.toBe('');
  const node = [
    await get('/snapshots'),
    await get('/config'),
    stats.term,
    stats.appliedOps,
    members.configurationIndex,
  ];
  return { files, stored, node };
}

const codeOfDryRun = (command: string): number => (command === 'recover' ? 2 : 0);

// One comparison for all commands is much quicker. The variants below name the command that has made a change.
it('no command changes anything with --dry-run', { timeout: 180_000 }, async () => {
  const before = await everything();
  for (const [command, good] of table) {
    const passed = await run(`${command} --dry-run ${good}`);
    expect(passed, `${command}: ${passed.notes}`).toMatchObject({ code: codeOfDryRun(command) });
    // The comparison cannot see every change, such as the compaction of a store.
    if (command !== 'recover') expect.soft(passed.notes, `${command} must say what it would do`).toMatch(/^would /m);
  }
  expect(await everything()).toEqual(before);
});

it.each(table)(
  '%s --dry-run changes nothing, and fails as the command would',
  { tags: ['variant'] },
  async (command, good, bad, error) => {
    const before = await everything();
    const passed = await run(`${command} --dry-run ${good}`);
    expect(passed, passed.notes).toMatchObject({ code: codeOfDryRun(command) });
    const wrong = (flag: string) =>
      bad === asReader
        ? run(`${command} ${flag} ${good}`, { RAFT_TOKEN: tokens.read })
        : run(`${command} ${bad} ${flag}`);
    const rejected = { code: 1, notes: expect.stringMatching(error) };
    expect(await wrong('--dry-run')).toMatchObject(rejected);
    expect(await everything()).toEqual(before);
    expect(await wrong('')).toMatchObject(rejected);
  },
);

it('the table has every command that changes something', async () => {
  const commands = allCommands();
  expect(commands.length).toBeGreaterThan(table.length);
  const known = [...table.map(([command]) => command), ...readOnly];
  expect(commands.filter((command) => !known.includes(command))).toEqual([]);
});

it('config reload --dry-run reports what is wrong with the file', { tags: ['variant'] }, async () => {
  cluster.configure(cluster.nodes[0]!, { storag: {} });
  expect(await run('config reload --dry-run')).toMatchObject({ code: 1, notes: expect.stringContaining('storag') });
  cluster.configure(cluster.nodes[0]!);
});

it('a dry run needs a node that answers, and contexts need a home', { tags: ['variant'] }, async () => {
  for (const command of ['apply set', 'check perf', 'config reload']) {
    expect((await run(`${command} --dry-run`, { RAFT_ENDPOINT: `http://127.0.0.1:${await freePort()}` })).code).toBe(4);
  }
  expect((await run('context add x --endpoint http://127.0.0.1:9 --dry-run', { XDG_CONFIG_HOME: '' })).code).toBe(1);
});
