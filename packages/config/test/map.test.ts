import { KvClient, KvStateMachine } from '@raft/kv';
import { describe, expect, it, onTestFinished } from 'vitest';
import { clock, until } from '../../../tooling/vitest/virtual-clock.ts';
import { createNode, loadConfig } from '../src/index.js';

const base = {
  node_id: 'a',
  peers: [{ id: 'a', address: 'memory', port: 1 }],
  admin_api: { enabled: false },
  storage: { type: 'memory' },
  transport: { type: 'memory' },
};

/** A reload reads `source` again, so a test changes the configuration by changing that. */
async function start(source, stateMachine = new KvStateMachine()) {
  const node = await createNode([base, source], { env: {}, stateMachine, clock });
  onTestFinished(() => node.stop());
  await node.start();
  await until(() => node.isLeader && node.clusterInfo().applicationVersion === (stateMachine.version ?? 1));
  return { node, kv: new KvClient(node, { clock }) };
}

describe('the keys of the map', () => {
  it('are applied at the start and at each reload', async () => {
    const source = { map: { quota: '8KiB', history: { max_changes: 7, max_bytes: '1MiB', max_age: '2s' } } };
    const { node, kv } = await start(source);
    const limits = async () => (await kv.usage()).limits;
    const history = { historyMaxChanges: 7, historyMaxBytes: 2 ** 20, historyMaxAgeMs: 2_000 };
    expect(await limits()).toMatchObject({ quotaBytes: 8_192, ...history });
    await until(() => node.stats().appliedOps > 0);
    await expect(kv.set('k', 'x'.repeat(9_000))).rejects.toMatchObject({ code: 'RAFT_QUOTA_EXCEEDED' });
    expect((await node.metrics()).body).toMatch(/^raft_state_bytes\{.*\} 0\n[\s\S]*^raft_quota_bytes\{.*\} 8192$/m);

    source.map = {};
    expect(await node.reload()).toMatchObject({ applied: { length: 4 }, restart: [] });
    await until(() => node.stats().quotaBytes > 8_192);
    await kv.set('k', 'x'.repeat(9_000));
    expect(await limits()).toMatchObject({
      historyMaxChanges: 1_000_000,
      historyMaxBytes: 2 ** 26,
      historyMaxAgeMs: 300_000,
    });
  });

  it('get only a warning beside the section of the node, where they may belong to the application', async () => {
    const { warnings } = await loadConfig({ consensus: base, map: { quota: 5 } }, { env: {} });
    expect(warnings).toEqual(expect.arrayContaining([expect.objectContaining({ nearest: 'map' })]));
  });

  it('leave the options from code alone while none is set', async () => {
    const { node } = await start({}, new KvStateMachine({ quotaBytes: 5_000 }));
    await node.reload();
    expect(node.stats().quotaBytes).toBe(5_000);
  });

  it('are an error for another state machine, also in a reload', async () => {
    const other = { apply() {}, query() {}, async *snapshot() {}, async restore() {} };
    const error = { code: 'RAFT_INVALID_CONFIG', message: expect.stringContaining('need the KvStateMachine') };
    await expect(start({ map: { quota: 1 } }, other)).rejects.toMatchObject(error);
    const source = {};
    const { node } = await start(source, other);
    source.map = { history: { max_age: '1s' } };
    await expect(node.checkReload()).rejects.toMatchObject(error);
    await expect(node.reload()).rejects.toMatchObject(error);
    expect((await node.metrics()).body).not.toMatch(/^raft_quota_bytes/m);
  });
});
