import { cron, queue } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { Cluster } from './support/cluster.js';
import { raft } from './support/shell.js';

let cluster: Cluster;
let kv: KvClient;

beforeAll(async () => {
  cluster = await Cluster.start(['a']);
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
  for (const verb of ['retry', 'remove'])
    expect(await run(`queue ${verb} mail/eu`)).toMatchObject(failure('give either'));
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
