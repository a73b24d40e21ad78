import { expect, it, onTestFinished, vi } from 'vitest';
import { Cluster } from '../../processes/cluster.mjs';

const bonus = 1_000_000;

it('a bank is upgraded and rolled back node by node under load, with one answer and no failed write', async () => {
  const cluster = await Cluster.start(new URL('member.mjs', import.meta.url), { settings: { version: 1 } });
  onTestFinished(() => cluster.stop());
  const serving = new Map(cluster.ids.map((id) => [id, cluster.member(id)]));
  const pending = new Set();
  async function deploy(id, version) {
    // As a load balancer does: no new requests, and the pending ones finish.
    serving.delete(id);
    await Promise.allSettled(pending);
    await cluster.member(id).call('stop');
    await cluster.kill(id);
    await cluster.start(id, { version });
    serving.set(id, cluster.member(id));
  }
  function call(n, ...args) {
    const result = [...serving.values()][n % serving.size].call(...args);
    pending.add(result);
    return result.finally(() => pending.delete(result));
  }

  let isOver = false;
  const clients = ['ada', 'bob', 'eve'].map(async (account) => {
    let [sequence, hasBonus] = [0, false];
    while (!isOver) {
      sequence++;
      const booked = await call(sequence, 'book', account, { id: account, sequence });
      const { balance: read } = await call(sequence + 1, 'account', account);
      for (const balance of [booked, read]) {
        hasBonus ||= balance > bonus;
        expect(balance).toBe(sequence + (hasBonus ? bonus : 0));
      }
    }
    return sequence;
  });
  const load = Promise.all(clients);
  const freeze = (id) => serving.get(id).call('freeze', 'ada');
  const deploying = (async () => {
    await deploy('n1', 2);
    await deploy('n2', 2);
    expect([await freeze('n1'), await freeze('n3')]).toEqual(['RAFT_UNSUPPORTED_VERSION', 'RAFT_INVALID_COMMAND']);
    await deploy('n1', 1);
    await deploy('n3', 2);
    expect(await freeze('n3')).toBe('RAFT_UNSUPPORTED_VERSION');
    await deploy('n1', 2);
    await vi.waitUntil(async () => (await freeze('n2')) === 'done', 30_000);
    await deploy('n2', 2);
  })().finally(() => {
    isOver = true;
  });
  const [[writes]] = await Promise.all([load, deploying]);

  const [account, ...others] = await Promise.all([...serving.values()].map((member) => member.call('account', 'ada')));
  expect(writes).toBeGreaterThan(20);
  expect(account).toMatchObject({ balance: writes + bonus, frozen: true, version: 2 });
  expect(others).toEqual([account, account]);
}, 180_000);
