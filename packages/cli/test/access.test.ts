import { connect } from '@raft/client';
import {
  counter,
  cron,
  elect,
  leaderOf,
  listQueues,
  lock,
  queue,
  rateLimit,
  semaphore,
  tryLock,
} from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { accessControl, tokenAuthenticator } from '@raft/security';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { type Cluster, startCluster } from './support/cluster.js';
import { raft } from './support/shell.js';

let cluster: Cluster;
let whole: KvClient;
let endpoint: string;
const tokens = {};

const as =
  (token, env = {}) =>
  (line: string, ...answers: string[]) =>
    raft(line.split(' '), { RAFT_ENDPOINT: endpoint, RAFT_TOKEN: token, ...env }, answers);
const admin = as('admin');
const failure = (text: string) => ({ code: 1, out: '', notes: expect.stringContaining(text) });

async function addTeam(name: string): Promise<string> {
  await admin(`role add ${name} --write ${name}/`);
  await admin(`user add ${name} --role ${name}`);
  return (await admin(`user add-token ${name}`)).out.trim();
}

beforeAll(async () => {
  const authenticator = tokenAuthenticator({
    tokens: ['write', 'admin'].map((role) => ({ token: role, name: role, role })),
  });
  cluster = await startCluster(['n1', 'n2'], { access: accessControl({ authenticator }) });
  whole = new KvClient(cluster.leader.node);
  endpoint = new URL(cluster.members.find(({ node }) => !node.isLeader).server.url).host;
  for (const name of ['a', 'b']) tokens[name] = await addTeam(name);
});
afterAll(() => cluster[Symbol.asyncDispose]());

it('manages roles and users, with immediate effect on an open watch', async () => {
  const token = await addTeam('c');
  await admin('role grant c --read shared/ --read équipe/');
  expect((await admin('role list')).out).toMatch(
    /\nc +read and write the prefix "c\/"; read the prefix "shared\/"; read the prefix "équipe\/" +c\n/,
  );
  const [{ tokens: ids }] = JSON.parse((await admin('user list -o json')).out).data.slice(-1);
  await using remote = await connect({ endpoints: endpoint, token });
  const kv = new KvClient(remote);
  await whole.set('shared/x', 1);
  const shared = kv.namespace('shared/').watch({ prefix: '', initial: true });
  const own = kv.watch({ prefix: 'c/', from: 1 });
  expect((await shared.next()).value).toMatchObject({ key: 'x', value: 1 });
  const ended = shared.next().catch((error) => error);
  await admin('role revoke c shared/');
  expect(await ended).toMatchObject({ code: 'RAFT_FORBIDDEN' });
  await expect(kv.set('shared/x', 2)).rejects.toMatchObject({ code: 'RAFT_FORBIDDEN', indeterminate: false });
  await kv.set('c/x', 1);
  expect((await own.next()).value.key).toBe('c/x');
  await admin('user revoke c c');
  expect(await as(token)('kv get c/x')).toMatchObject(failure('may not read "c/x"'));
  await admin('user grant c c');
  await admin('role remove c', 'n');
  await admin(`user remove-token c ${ids[0]} --dry-run`);
  expect((await as(token)('kv get c/x')).code).toBe(0);
  await admin(`user remove-token c ${ids[0]}`);
  expect(await as(token)('kv get c/x')).toMatchObject(failure('not valid'));
  await admin('role remove c --yes');
  await admin('user remove c', 'y');
  expect((await admin('user list')).out + (await admin('role list')).out).not.toMatch(/\nc /);
});

it.each([
  ['role add a', 'exists already'],
  ['role add root --read x/', 'built in'],
  ['role add x --write ', '--write-all'],
  ['role add x --write x/*', 'no pattern'],
  ['role add x --write team-a', 'end it with a separator'],
  ['kv get k --namespace tenant-1', 'end it with a separator'],
  ['role grant x --read x/', 'there is no role'],
  ['role grant a', 'give a prefix'],
  ['role revoke a a', 'It may read and write the prefix "a/"'],
  ['role add x --namespace a/', 'leave out --namespace'],
  ['apply set {} --namespace a/', 'leave out --namespace'],
  ['user add x --role x', 'raft role add'],
  ['user add-token x', 'there is no user'],
  ['user revoke a b', 'does not have'],
  ['user remove-token a raft-user.x', 'Its ids are'],
  ['kv get k --namespace ', 'give a prefix'],
])('rejects raft %s', async (line, text) => {
  expect(await admin(line)).toMatchObject(failure(text));
});

it('shows users and roles only to an administrator', async () => {
  expect(await as('write')('user list')).toMatchObject(failure('requires admin'));
  expect(await as(tokens.a)('role grant a --write-all')).toMatchObject(failure('may not read users or roles'));
});

it('runs every recipe in a namespace, apart from those of another', async () => {
  await using remote = await connect({ endpoints: endpoint, token: tokens.a });
  const kv = new KvClient(remote).namespace('a/').namespace('app/');
  const other = whole.namespace('b/');
  const outside = () => Promise.all([whole.count({ end: 'a/app/' }), whole.count({ start: 'a/app0' })]);
  await using _theirs = await lock(other, 'l');
  await queue(other, 'q').push('theirs');
  const before = await outside();
  {
    await using _held = await lock(kv, 'l');
    await using _permit = await semaphore(kv, 's', { permits: 2 });
    await using _leader = await elect(kv, 'e');
    expect([await tryLock(kv, 'l'), await leaderOf(kv, 'e')]).toEqual([null, expect.anything()]);
  }
  await counter(kv, 'c').add();
  const limited = () => rateLimit(kv, 'r', { limit: 1, windowMs: 60_000 });
  expect([(await limited()).allowed, (await limited()).allowed]).toEqual([true, false]);

  const jobs = queue(kv, 'q');
  const next = queue(kv.namespace('inner/'), 'q', { keepResultsMs: 60_000 });
  const taking = jobs.take();
  await kv.txn({ then: [{ type: 'set', key: 'order', value: 1 }, jobs.pushStep('own', { priority: 1 })] });
  const job = await taking;
  await job.ack({ then: [{ type: 'set', key: 'done', value: job.value }, next.pushStep(20)] });
  expect((await whole.get('a/app/done')).value).toBe('own');
  expect(await listQueues(kv)).toMatchObject([{ name: 'q', waiting: 0, completed: 1 }]);
  const worker = next.work(({ value }) => value + 1);
  expect(await next.finished(await next.push(1, { delayMs: 5 }))).toBe(2);
  await worker.stop();

  const ran = vi.fn();
  const schedule = cron(kv, 'nightly', '0 0 1 1 *', ran);
  await schedule.runNow();
  await vi.waitFor(() => expect(ran).toHaveBeenCalled(), { timeout: 10_000, interval: 5 });
  await schedule.stop();
  expect(await outside()).toEqual(before);
  const { queues, schedules } = cluster.leader.node.jobFigures();
  expect([...queues, ...schedules].map(({ name }) => name)).toEqual([
    'q@a/app/',
    'q@a/app/inner/',
    'q@b/',
    'nightly@a/app/',
  ]);
});

it('gives a user the commands of the map with --namespace', async () => {
  const user = as(tokens.a, { RAFT_NAMESPACE: 'a/cli/' });
  await queue(whole.namespace('a/cli/'), 'mails').push(1);
  await user('kv put k 1');
  expect([(await user('kv get k')).out, (await whole.get('a/cli/k')).value]).toEqual(['1\n', 1]);
  expect((await user('queue list')).out).toMatch(/\nmails [^\n]*\n$/);
  for (const line of [
    'kv list',
    'kv put k 2 --dry-run',
    'queue pause mails',
    'cron list',
    'lease list',
    'lock l -- true',
  ]) {
    expect(await user(line), line).toMatchObject({ code: 0 });
  }
  expect(await user('kv put k 1 --namespace b/')).toMatchObject(failure('may not write "b/k"'));
  expect(await user('kv limits')).toMatchObject(failure('may not read all keys'));
});
