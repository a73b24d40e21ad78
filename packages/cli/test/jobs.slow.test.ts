import { Readable } from 'node:stream';
import { cron, lock, queue } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { type Cluster, startCluster } from './support/cluster.js';
import { raft } from './support/shell.js';

let cluster: Cluster;
let kv: KvClient;

beforeAll(async () => {
  cluster = await startCluster(['a']);
  kv = new KvClient(cluster.leader.node);
});
afterAll(() => cluster[Symbol.asyncDispose]());

const run = (line: string, ...answers: string[]) =>
  raft(line.split(' '), { RAFT_ENDPOINT: new URL(cluster.leader.server.url).host }, answers);
const out = async (line: string) => (await run(line)).out;
const data = async (line: string) => JSON.parse(await out(`${line} -o json`)).data;
const failure = (text: string) => ({ code: 1, out: '', notes: expect.stringContaining(text) });

it('lists, shows, pauses, retries and removes the jobs of a queue', async () => {
  const mails = queue(kv, 'mail/eu');
  const dead = await mails.pushMany(['\u001b[31m', 2, 3], { attempts: 1 });
  for (const _ of dead) await (await mails.take()).nack();
  const [bytes] = await mails.pushMany([Uint8Array.of(0, 255), 5]);
  await run('queue pause mail/eu');
  expect(await out('queue list')).toMatch(/\nmail\/eu +paused +2 +0 +0 +3 +\d+s +3\n$/);
  expect(await out('queue show mail/eu')).toMatch(/state +paused\nwaiting +2\n/);
  expect(await run('queue list mail/eu --state dead --limit 1')).toMatchObject({
    out: expect.stringMatching(new RegExp(`\n${dead[0]} +1/1 +\\S+Z +"\\\\u001b[^\n]*\n$`)),
    notes: expect.stringContaining('--limit'),
  });
  expect(await data(`queue show mail/eu ${bytes}`)).toMatchObject({
    state: 'waiting',
    value: 'AP8=',
    encoding: 'base64',
  });
  expect(await run(`queue retry mail/eu ${dead[0]} ${bytes}`)).toMatchObject(failure('is waiting'));
  for (const verb of ['retry', 'remove']) {
    expect(await run(`queue ${verb} mail/eu`)).toMatchObject(failure('give either'));
  }
  await run('queue remove mail/eu --state dead', 'n');
  expect(await out(`queue remove mail/eu ${dead[0]} --yes`)).toBe('removed 1 job\n');
  expect([await out(`queue retry mail/eu ${dead[1]}`), await out('queue retry mail/eu --all')]).toEqual(
    Array(2).fill('retried 1 job\n'),
  );
  expect((await run('queue remove mail/eu --state waiting', 'y')).out).toBe('removed 4 jobs\n');
  await run('queue resume mail/eu');
  expect(await mails.status()).toMatchObject({ paused: false, waiting: 0, dead: 0 });
  expect((await run('queue pause mial')).notes).toContain("'mial' has no jobs and no workers");
});

it('lists, shows, pauses, runs and removes a schedule', async () => {
  const job = cron(kv, 'report', '0 0 29 2 *', () => Promise.reject(new Error('no paper')), { onError() {} });
  await vi.waitFor(async () => expect(await job.status()).not.toBeNull(), 20_000);
  expect(await out('cron list')).toMatch(/\nreport +0 0 29 2 \* +UTC +idle +\d+-02-29T00:00:00Z +- +-\n$/);
  await run('cron pause report');
  await run('cron run report');
  await vi.waitFor(async () => expect((await job.lastRun())?.state).toBe('failed'), 20_000);
  expect(await out('cron show report')).toMatch(/state +paused\n.*\nlast run +failed, .* on request: no paper\n/);
  await run('cron resume report');
  expect(await data('cron show report')).toMatchObject({
    paused: false,
    runs: 1,
    failures: 1,
    nextTicks: { length: 5 },
  });
  await job.stop();
  await run('cron remove report', 'y');
  expect(await run('cron run report')).toMatchObject(failure("no schedule 'report'"));
});

const env = () => ({ RAFT_ENDPOINT: cluster.leader.server.url });

it.each(['team-a/', 'a@b/c/', 'plain.'])('lists and accepts the names in the namespace %s', async (namespace) => {
  const team = kv.namespace(namespace);
  await queue(team, 'm@il').push(1);
  await team.set('_coordination/cron/report/tick', 0);
  expect(await out('queue list')).toContain(`m@il@${namespace} `);
  expect(await out('cron list')).toContain(`report@${namespace} `);
  expect(await data(`queue show m@il@${namespace}`)).toMatchObject({ name: `m@il@${namespace}`, waiting: 1 });
  expect(await data(`queue show m@il@${namespace} --namespace ${namespace}`)).toMatchObject({ waiting: 1 });
  expect(await data(`queue show m@il@${namespace} --namespace other/`)).toMatchObject({ waiting: 0 });
  expect(await data(`queue list --namespace ${namespace}`)).toMatchObject([{ name: 'm@il' }]);
  await run(`cron remove report@${namespace} --yes`);
  expect(await out('cron list')).not.toContain('report@');
});

it('still reaches a queue in a stored namespace without a separator', async () => {
  await queue(kv.storedNamespace('tenant-1'), 'mails').push(1);
  expect(await out('queue list')).toContain('mails@tenant-1 ');
  expect(await data('queue show mails@tenant-1')).toMatchObject({ waiting: 1 });
});

it('keeps a queue whose own name looks like one in a namespace', async () => {
  await queue(kv, 'sync@host/').push(1);
  expect(await data('queue show sync@host/')).toMatchObject({ waiting: 1 });
});

it('locks NAME@NAMESPACE against the namespace and against that literal name', async () => {
  const line = 'lock --wait 0 deploy@team/ -- true';
  for (const [client, name] of [
    [kv.namespace('team/'), 'deploy'],
    [kv, 'deploy@team/'],
  ] as const) {
    await using _ = await lock(client, name);
    expect(await run(line)).toMatchObject(failure('somebody else'));
  }
  expect((await run(line)).code).toBe(0);
});

it('follows a job by its own id from the push to its record', async () => {
  const from = (await kv.revision()) + 1;
  expect(await out('queue push own {"a":1} --id first --run-timeout 1m')).toBe('first\n');
  const job = await queue(kv, 'own').take();
  await job.progress({ done: 3 });
  expect(await data('queue show own first')).toMatchObject({ value: { a: 1 }, runTimeoutMs: 60_000 });
  expect(await out('queue show own first')).toMatch(/progress +{"done":3}/);
  await job.ack({ result: 'sent' });
  expect(await out('queue show own first')).toMatch(/result +"sent"/);
  expect(await out('queue list own --state completed')).toMatch(/first .*"sent"/);
  expect(await run('queue cancel own first')).toMatchObject(failure('is completed'));
  const stop = new AbortController();
  const types: string[] = [];
  const following = raft(['queue', 'events', 'own', '--from', String(from)], env(), [], stop.signal, {
    out: (line) => void types.push(JSON.parse(line).type),
  });
  await expect.poll(() => types).toEqual(['waiting', 'active', 'progress', 'completed']);
  stop.abort();
  expect((await following).code).toBe(0);
  expect(await out('queue remove own first --yes')).toBe('removed 1 job\n');
});

it('pushes a job for a date, and cancels it', async () => {
  expect(await run('queue push dated 1 --run-at 2040-02-30T00:00:00Z')).toMatchObject(failure('must be a date'));
  await run(`queue push dated 1 --id later --run-at ${new Date(Date.now() + 3_600_000).toISOString()}`);
  expect(await data('queue show dated later')).toMatchObject({ state: 'delayed' });
  expect(await out('queue cancel dated later --yes')).toBe('cancelled 1 job\n');
});

it('says why a dead letter is not retried', async () => {
  await run('queue push twice 1 --id old --dedupe-key k --attempts 1');
  await (await queue(kv, 'twice').take()).nack();
  await run('queue push twice 2 --dedupe-key k');
  expect(await run('queue retry twice old')).toMatchObject({
    code: 1,
    notes: expect.stringContaining("dedupeKey 'k'"),
  });
  expect((await run('queue retry twice --all')).notes).toContain('dedupeKey');
});

it('says how many jobs wait behind a dead letter', async () => {
  const orders = queue(kv, 'held');
  await orders.pushMany([1, 2, 3], { group: 'g', attempts: 1 });
  await (await orders.take()).nack();
  for (const line of ['queue list', 'queue show held']) {
    expect((await run(line)).notes).toContain("dead letters of queue 'held' hold up 2 jobs");
  }
  expect(await out('queue show held')).toMatch(/held by dead letters +2\n/);
  expect(await out('queue list held --state dead -o wide')).toMatch(/HOLDS UP\n.* 2\n$/);
  await run('queue retry held --all');
  expect((await run('queue show held')).notes).toBe('');
});

it('pauses a worker, and changes its concurrency', async () => {
  await using worker = queue(kv, 'worked').work(() => {});
  await expect.poll(() => data('queue workers worked')).toHaveLength(1);
  const [{ id }] = await data('queue workers worked');
  await run(`queue worker worked ${id} --pause --concurrency 7`);
  await expect.poll(() => [worker.paused, worker.concurrency]).toEqual([true, 7]);
});

it('stores, pages and removes the schedules of a queue', async () => {
  for (const id of ['a', 'b/1', 'c']) await run(`queue schedule planned ${id} @yearly 1 --time-zone Asia/Tokyo`);
  expect((await run('queue schedules planned --limit 2')).notes).toContain("--after 'b/1'");
  await run('queue unschedule planned c --yes');
  expect(await data('queue schedules planned --after a')).toMatchObject([{ id: 'b/1', timeZone: 'Asia/Tokyo' }]);
});

it('imports schedules, retention and dead letters from a cluster that has run for longer', async () => {
  const source = queue(kv.namespace('old/'), 'q');
  await source.push(1, { attempts: 1 });
  await (await source.take()).nack();
  await run('queue retention q@old/ --state dead --max-age 1h --yes');
  await source.schedule('each/second', '* * * * * *', 2);
  const exported = (await out('kv export --namespace old/')).replace(/"(due|diedAt|ended)":[\d.]+/g, '"$1":9000000000');
  await source.unschedule('each/second');
  await raft(['kv', 'import', '-', '--namespace', 'new/'], env(), [], undefined, {
    input: () => Readable.from([Buffer.from(exported)]),
  });
  expect(await out('kv export --namespace new/')).not.toContain(':9000000000');
  expect(await data('queue show q@new/')).toMatchObject({ dead: 1, retention: { dead: { maxAgeMs: 3_600_000 } } });
  const { waiting } = await data('queue show q@new/');
  await expect.poll(async () => (await data('queue show q@new/')).waiting).toBeGreaterThan(waiting);
});

it('pages through dead jobs, newest first', async () => {
  const hooks = queue(kv, 'paged');
  for (const _ of await hooks.pushMany([1, 2, 3], { attempts: 1 })) await (await hooks.take()).nack();
  const line = 'queue list paged --state dead --newest-first --limit 2';
  expect(await data(line)).toMatchObject([{ value: 3 }, { value: 2 }]);
  const [after] = /--after \S+/.exec((await run(line)).notes)!;
  expect(await data(`${line} ${after}`)).toMatchObject([{ value: 1 }]);
  expect(await run('queue list paged --newest-first')).toMatchObject(failure('needs --state dead'));
  expect(await run('queue list paged --after 7')).toMatchObject(failure('that the previous page printed'));
  await hooks.removeAll('dead');
});
