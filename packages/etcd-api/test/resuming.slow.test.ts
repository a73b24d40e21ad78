import { EventEmitter, once } from 'node:events';
import { Etcd3 } from 'etcd3';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Caller } from '../src/auth/caller.ts';
import { bytes } from './cluster.ts';
import { another, loneMember } from './connections.ts';
import { addUsers, decoded, loggedIn, open, post } from './gateway.ts';

vi.setConfig({ testTimeout: 60_000 });
const patiently = { timeout: 20_000 };

describe('the watch of a quiet key', () => {
  const key = bytes('quiet');

  it.each(['stops', 'gives no warning'])('resumes beyond the reach of the history if its server %s', async (how) => {
    const member = await loneMember();
    const { url, client, kv } = member;
    await kv.setLimits({ historyMaxChanges: 10 });
    const server = await another(member);
    using first = open(server.url, 'watch', { create_request: { key } });
    await first.messages(1);
    for (let i = 0; i < 30; i++) await client.put('busy').value(i);
    if (how === 'stops') await server.stop();
    const told = async () => Number((await first.messages(2)).findLast(({ result }) => result).result.header.revision);
    await expect.poll(told, patiently).toBeGreaterThan(25);
    const start_revision = (await told()) + 1;
    await client.put('quiet').value('changed');
    using second = open(url, 'watch', { create_request: { key, start_revision } });
    const [, { result }] = await second.messages(2);
    expect(decoded(result.events[0].kv.value)).toBe('changed');
  });

  it('is told nothing unasked while the history has room', async () => {
    const { url, client, server } = await loneMember();
    using watch = open(url, 'watch', { create_request: { key } });
    await watch.messages(1);
    await client.put('busy').value('1');
    await server.stop();
    const [, next] = await watch.messages(2);
    expect(next.error.message).toBe('etcdserver: server stopped');
  });
});

describe('a change of password', () => {
  async function withAuth() {
    const member = await loneMember();
    const { url } = member;
    await addUsers(url);
    await post(url, 'auth/enable');
    const root = await loggedIn(url, 'root');
    const change = () => post(url, 'auth/user/changepw', { name: 'app', password: 'new' }, root);
    return { ...member, root, change };
  }

  it('ends the open watch of etcd3, leaves it its lease until the user is deleted, and allows nothing new', async () => {
    const { url, kv, root, change } = await withAuth();
    const client = new Etcd3({ hosts: url, auth: { username: 'app', password: 'app' } });
    onTestFinished(() => client.close());
    const watcher = await client.watch().key('app/config').create();
    const { ID } = await client.leaseClient.leaseGrant({ TTL: 600 });
    const renewals = await client.leaseClient.leaseKeepAlive();
    const renew = async () => {
      renewals.write({ ID });
      return (await once(renewals, 'data'))[0].TTL;
    };
    await renew();

    const seen = vi.fn();
    watcher.on('put', seen);
    const [[error]] = await Promise.all([once(watcher, 'error'), change()]);
    expect(error.message).toContain('invalid auth token');
    await kv.set('app/config', 1);
    expect(await renew()).toBe('600');
    await expect(client.watch().key('app/other').create()).rejects.toThrow('invalid auth token');
    await expect(client.get('app/config').string()).rejects.toThrow('authentication failed');

    await post(url, 'auth/user/delete', { name: 'app' }, root);
    await expect(renew()).rejects.toThrow('permission denied');
    expect(seen).not.toHaveBeenCalled();
  });

  it('ends an observer, but not a waiting candidate', async () => {
    const { url, kv, root, change } = await withAuth();
    const app = await loggedIn(url, 'app');
    const name = bytes('app/chair');
    const { leader } = (await post(url, 'election/campaign', { name }, root)).body;
    using observer = open(url, 'election/observe', { name }, app);
    await observer.messages(1);
    const waiting = post(url, 'election/campaign', { name, value: bytes('next') }, app);
    await expect.poll(() => kv.count(), patiently).toBe(2);
    await change();
    await post(url, 'election/resign', { leader }, root);
    expect((await waiting).status).toBe(200);
    expect((await observer.messages(2))[1]).toMatchObject({
      error: { message: expect.stringContaining('auth token') },
    });
  });
});

describe.each(['lock/lock', 'election/campaign'])('a call of %s that fails after it was retried', (path) => {
  const request = { name: bytes('line'), lease: 1 };

  /** Starts a call that joins the line and then stalls, until `fail` is called. */
  async function stalledCall(url: string) {
    await post(url, 'lease/grant', { ID: 1, TTL: 600 });
    const stall = new EventEmitter();
    const read = vi.spyOn(Caller.prototype, 'read').mockReturnValueOnce(once(stall, 'answer'));
    const answer = post(url, path, request);
    await vi.waitUntil(() => read.mock.calls.length > 0, patiently);
    const fail = async () => {
      stall.emit('error', new Error('stalled'));
      await answer;
    };
    return { read, fail };
  }

  it('leaves the key to the retry that has won', async () => {
    const { url, client } = await loneMember();
    const { fail } = await stalledCall(url);
    expect((await post(url, path, request)).status).toBe(200);
    await fail();
    expect(await client.getAll().keys()).toEqual(['line/1']);
  });

  it('does not fail the retry that still waits', async () => {
    const { url, client } = await loneMember();
    await client.put('line/holder').value('');
    const { read, fail } = await stalledCall(url);
    const retry = post(url, path, request);
    await expect.poll(() => read.mock.calls.length, patiently).toBeGreaterThan(1);
    await fail();
    await client.delete().key('line/holder');
    expect((await retry).status).toBe(200);
    expect(await client.getAll().keys()).toEqual(['line/1']);
  });
});
