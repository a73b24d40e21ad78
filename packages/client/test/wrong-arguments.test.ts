import { KvClient, KvStateMachine } from '@raft/kv';
import { expect, it } from 'vitest';
import { outcomeOf } from '../../../tooling/vitest/option-warnings.ts';
import { connect } from '../src/index.ts';
import { Cluster, until } from './support/cluster.ts';

const error = (code, message) => ({ code, message: expect.stringContaining(message) });

it('a wrong argument is rejected before anything is sent, and the client goes on', async () => {
  await using cluster = await Cluster.start(1);
  for (const [options, message] of [
    [{ clusterID: 'a' }, "did you mean 'clusterId'?"],
    [{ prefix: 'app/' }, 'use the method namespace'],
    [{ reconnect: true }, "no option 'reconnect'"],
    [{ codec: 'json' }, 'must be a codec'],
    [{ signal: true }, 'must be an AbortSignal'],
    [{ token: () => Promise.reject(new Error('the vault is down')) }, 'the token is a promise'],
    [{ tls: true }, 'must be an object'],
    [{ tls: { ca: 'ca.crt' } }, 'not a path'],
  ]) {
    await expect(cluster.connect(options)).rejects.toMatchObject(error('RAFT_INVALID_CONFIG', message));
  }
  await expect(connect(cluster.leader.proxy.address)).rejects.toThrow('a string, but options must be an object');

  const remote = await cluster.connect();
  for (const [name, ...first] of [['apply', 1], ['applyMany', [1]], ['read', 1], ['watch', 1], ['close']]) {
    for (const [rest, message] of [
      [[() => {}], 'must be an object'],
      [[{}, () => {}], 'too many'],
    ]) {
      expect(await outcomeOf(() => remote[name](...first, ...rest))).toMatchObject(error('RAFT_VALIDATION', message));
    }
  }
  await expect(remote.applyMany('ab')).rejects.toThrow('an array of commands');
  await expect(remote.apply(1, { dryRun: true })).rejects.toThrow("no option 'dryRun'");
  expect((await remote.apply('first')).value).toBe(1);
});

it("the map's own options do not reach the connection", async () => {
  await using cluster = await Cluster.start(1, {}, { stateMachine: new KvStateMachine() });
  await until(() => expect(cluster.leader.node.clusterInfo().applicationVersion).toBeGreaterThan(1));
  const kv = new KvClient(await cluster.connect());
  const lease = await kv.grant({ ttlMs: 60_000, renew: false });
  await kv.setMany([{ key: 'k', value: 1 }], { lease: lease.id });
  const { index } = await kv.set('k', 2, { ttlMs: 60_000 });
  await kv.delete('k', { expect: { version: index } });
  expect(await kv.get('k', { revision: index })).toMatchObject({ value: 2 });
});

it('tls takes PEM text, and rejects a setting that it would ignore', async () => {
  // The options are checked first, and this endpoint is then rejected before it is dialled.
  const withTls = (tls) => connect({ endpoints: 'http://127.0.0.1', tls });
  await expect(withTls({ crl: 'x' })).rejects.toThrow("no option 'crl'");
  await expect(withTls({ ca: '-----BEGIN' })).rejects.toThrow('no endpoint uses it');
});

it('close works as a listener', async () => {
  await using cluster = await Cluster.start(1);
  const remote = await cluster.connect();
  await remote.close('SIGTERM', 15);
  await expect(remote.apply('late')).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
});
