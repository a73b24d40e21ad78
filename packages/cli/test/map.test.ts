import { connect, type RemoteNode } from '@raft/client';
import { KvClient } from '@raft/kv';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { type Cluster, startCluster } from './support/cluster.js';
import { raft } from './support/shell.js';

let cluster: Cluster;
let remote: RemoteNode;
let kv: KvClient<string | number | Uint8Array>;
let env: Record<string, string>;

beforeAll(async () => {
  cluster = await startCluster(['a']);
  env = { RAFT_ENDPOINT: new URL(cluster.leader.server.url).host };
  remote = await connect({ endpoints: cluster.leader.server.url });
  kv = new KvClient(remote);
});
afterAll(async () => {
  await remote.close();
  await cluster[Symbol.asyncDispose]();
});

const run = (line: string, signal?: AbortSignal) => raft(line.split(' '), env, [], signal);
const data = async (line: string) => JSON.parse((await run(`${line} -o json`)).out).data;
const until = (check: () => unknown) => vi.waitFor(check, { timeout: 20_000 });
const failure = (text: string) => ({ code: 1, out: '', notes: expect.stringContaining(text) });

it('puts, gets, lists and deletes keys', async () => {
  const { version } = await data('kv put app/name hello');
  await run('kv put app/port -8080');
  await run('kv put app/zip 10115 --string');
  await kv.set('app/bytes', Uint8Array.of(0, 255));
  expect(await run('kv get app/name')).toEqual({ code: 0, out: 'hello\n', notes: '' });
  expect(await data('kv list app/')).toMatchObject([
    { key: 'app/bytes', value: 'AP8=', encoding: 'base64' },
    { key: 'app/name', value: 'hello', version },
    { value: -8080 },
    { value: '10115' },
  ]);
  expect((await run('kv list app/n --limit 1')).out).toMatch(/^KEY +VERSION +VALUE\napp\/name +\d+ +hello\n$/);
  expect(await data('kv list app/ --limit 2')).toHaveLength(2);
  expect(await run('kv put app/name x --if-version 0')).toMatchObject(failure(`has version ${version}`));
  expect(await run('kv del app/name --if-version 1')).toMatchObject(failure('nothing was changed'));
  expect((await run(`kv put app/name {"a":1} --if-version ${version}`)).out).toMatch(/^updated/);
  expect((await run('kv get app/name')).out).toBe('{"a":1}\n');
  expect((await run(`kv get app/name --revision ${version}`)).out).toBe('hello\n');
  expect(await data(`kv list app/ --revision ${version}`)).toHaveLength(1);
  expect(await run('kv put app/name {a:1}')).toMatchObject(failure('nothing was sent'));
  expect((await run('kv del app/name')).out).toBe('deleted 1 key\n');
  expect(await run('kv get app/name')).toMatchObject(failure("there is no key 'app/name'"));
  expect(await run('kv del app/ --prefix')).toMatchObject(failure('(3 keys)? Cannot prompt'));
  expect(await data('kv del app/ --prefix --yes')).toMatchObject({ deleted: 3 });
});

it('watches a prefix until Ctrl-C, and sees a key expire', async () => {
  const { version } = await kv.set('w/old', 1);
  const stop = new AbortController();
  const watch = vi.spyOn(cluster.leader.node, 'watch');
  const [text, json] = [`--from ${version}`, '--initial -o json'].map((flags) =>
    run(`kv watch w/ --prefix ${flags}`, stop.signal),
  );
  await until(() => expect(watch).toHaveBeenCalledTimes(2));
  await run('kv put w/brief hi --ttl 50ms');
  await until(async () => expect(await kv.get('w/brief')).toBeNull());
  // Its round trips leave the watchers time to print.
  await run('kv list');
  stop.abort();
  expect(await text).toMatchObject({
    code: 0,
    out: expect.stringMatching(
      /^\d+ {2}put {2}w\/old {2}1\n\d+ {2}put {2}w\/brief {2}hi\n\d+ {2}delete {2}w\/brief\n$/,
    ),
  });
  expect(JSON.parse((await json)!.out.split('\n')[0]!)).toEqual({ type: 'put', key: 'w/old', value: 1, version });
});

it('grants, renews, lists and revokes a lease', async () => {
  const id = (await run('lease grant 1h')).out.trim();
  await run(`kv put held 1 --lease ${id}`);
  expect((await run(`lease ttl ${id}`)).out).toMatch(/^3\d{3}(\.\d+)?s of 3600s left, 1 key\n$/);
  expect(await data('lease list')).toEqual([{ id, ttlMs: 3_600_000, keys: 1 }]);
  expect((await run(`lease keep-alive ${id} --once`)).out).toBe('renewed for 3600s\n');
  expect(await data(`lease revoke ${id}`)).toEqual({ id, existed: true, deleted: 1 });
  expect(await run(`lease ttl ${id}`)).toMatchObject(failure('there is no lease'));
  expect(await run(`kv put held 1 --lease ${id}`)).toMatchObject(failure('has expired'));
});

it('keep-alive renews a lease until it is revoked, and then fails', async () => {
  const lease = await kv.grant({ ttlMs: 10_000 });
  const apply = vi.spyOn(cluster.leader.node, 'apply');
  const running = run(`lease keep-alive ${lease.id}`);
  const renewals = () => apply.mock.calls.filter(([command]) => Object(command).type === 'keepAlive');
  await until(() => expect(renewals().length).toBeGreaterThan(1));
  await lease.revoke();
  expect(await running).toMatchObject({ code: 1, notes: expect.stringContaining('has expired or was revoked') });
});
