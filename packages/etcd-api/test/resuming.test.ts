import { expect, it, vi } from 'vitest';
import { Caller } from '../src/auth/caller.ts';
import { bytes, startCluster } from './cluster.ts';
import { open, post } from './gateway.ts';

vi.setConfig({ testTimeout: 60_000 });

it('a server that stops tells an idle watch the current revision', async () => {
  await using cluster = await startCluster(1);
  const [{ url, server, client }] = cluster.members;
  await client.get('started');
  using watch = open(url, 'watch', { create_request: { key: bytes('quiet') } });
  await watch.messages(1);
  const { header } = await client.put('busy').value('1');
  await server.stop();
  const [, progress] = await watch.messages(2);
  expect(progress.result.header.revision).toBe(header.revision);
});

it('a Lock call that fails late leaves the lock to the retry that has won it', async () => {
  await using cluster = await startCluster(1);
  const [{ url, client }] = cluster.members;
  await client.get('started');
  await post(url, 'lease/grant', { ID: 1, TTL: 120 });
  const request = { name: bytes('lock'), lease: 1 };
  let fail: (error: Error) => void;
  const stall = new Promise<never>((_, reject) => (fail = reject));
  using read = vi.spyOn(Caller.prototype, 'read').mockReturnValueOnce(stall);
  const stalled = post(url, 'lock/lock', request);
  await vi.waitUntil(() => read.mock.calls.length > 0, { timeout: 20_000 });
  expect((await post(url, 'lock/lock', request)).status).toBe(200);
  fail(new Error('stalled'));
  await stalled;
  expect(await client.getAll().prefix('lock/').keys()).toEqual(['lock/1']);
});
