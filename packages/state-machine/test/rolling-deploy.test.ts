// @module-tag variant

import { expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { after, until } from '../../../tooling/vitest/virtual-clock.ts';
import { defineStateMachine } from '../src/index.ts';

const bonus = 1_000_000n;
const first = {
  initial: { accounts: new Map() },
  commands: {
    book({ accounts }, id, { wallTime }) {
      if (!accounts.has(id)) accounts.set(id, { balance: 0n, opened: new Date(wallTime) });
      return ++accounts.get(id).balance;
    },
  },
  queries: { account: ({ accounts }, id) => accounts.get(id) },
};
const second = {
  ...first,
  commands: { ...first.commands, freeze: ({ accounts }, id) => Object.assign(accounts.get(id), { frozen: true }) },
  version: 2,
  since: { freeze: 2 },
  migrate: {
    2({ accounts }) {
      for (const account of accounts.values()) account.balance += bonus;
    },
  },
};

it('a bank is upgraded and rolled back node by node under load, with one answer and no failed write', async () => {
  const { stateMachine: _, ...codecs } = defineStateMachine(first).create();
  const options = { ...codecs, snapshotThreshold: 50, snapshotMinBytes: 0, trailingLogs: 10 };
  await using cluster = new KvCluster(['a', 'b', 'c'], options);
  const serving = new Map();
  const pending = new Set();
  async function deploy(id, definition) {
    // As a load balancer does: no new requests, and the pending ones finish.
    serving.delete(id);
    await Promise.allSettled(pending);
    await cluster.nodes.get(id)?.stop();
    const bank = defineStateMachine(definition);
    await cluster.start(id, bank.create().stateMachine);
    await cluster.nodes.get(id).barrier({ timeoutMs: 30_000 });
    serving.set(id, bank.client(cluster.nodes.get(id)));
    await after(200);
  }
  async function call(n, request) {
    const result = request([...serving.values()][n % serving.size]);
    pending.add(result);
    return (await result.finally(() => pending.delete(result))).value;
  }
  await Promise.all(cluster.ids.map((id) => deploy(id, first)));

  let isOver = false;
  const clients = ['ada', 'bob', 'eve'].map(async (id) => {
    let sequence = 0;
    let hasBonus = false;
    for (; !isOver; await after(20)) {
      const session = { id, sequence: ++sequence };
      const booked = await call(sequence, (bank) => bank.apply('book', id, { session }));
      const read = await call(sequence + 1, (bank) => bank.read('account', id));
      for (const balance of [booked, read.balance]) {
        hasBonus ||= balance > bonus;
        expect(balance).toBe(BigInt(sequence) + (hasBonus ? bonus : 0n));
      }
    }
    return BigInt(sequence);
  });
  const freeze = (id) => serving.get(id).apply('freeze', 'ada');
  const deploying = (async () => {
    await deploy('a', second);
    await deploy('b', second);
    await expect(freeze('a')).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
    await expect(freeze('c')).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
    await deploy('a', first);
    await deploy('c', second);
    await expect(freeze('c')).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
    await deploy('a', second);
    await until(() => cluster.nodes.get('b').clusterInfo().applicationVersion === 2);
    await freeze('b');
    await deploy('b', second);
  })().finally(() => {
    isOver = true;
  });
  const [[writes]] = await Promise.all([Promise.all(clients), deploying]);

  const [account, ...others] = await Promise.all([0, 1, 2].map((n) => call(n, (bank) => bank.read('account', 'ada'))));
  expect(writes).toBeGreaterThan(20);
  expect(account).toMatchObject({ balance: writes + bonus, frozen: true });
  expect(others).toEqual([account, account]);
});
