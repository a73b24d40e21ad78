/** A member of the bank of `@raft/state-machine`'s README, in version 1 or 2. */
import { RaftNode } from '@raft/core';
import { defineStateMachine } from '@raft/state-machine';
import { levelStorage } from '@raft/storage-level';
import { tcpTransport } from '@raft/transport-tcp';
import { serve } from '../../processes/serve.mjs';

const first = {
  initial: { accounts: new Map() },
  commands: {
    book({ accounts }, { id, cents }, { wallTime }) {
      if (!accounts.has(id)) accounts.set(id, { balance: 0n, opened: new Date(wallTime) });
      const account = accounts.get(id);
      account.balance += cents;
      return account.balance;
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
      for (const account of accounts.values()) account.balance += 1_000_000n;
    },
  },
};

let node;
let client;

serve({
  async start({ id, port, peers, folder, version }) {
    const bank = defineStateMachine(version === 1 ? first : second);
    const transport = tcpTransport({ host: '127.0.0.1', port });
    const snapshots = { snapshotThreshold: 50, snapshotMinBytes: 0, trailingLogs: 10 };
    node = new RaftNode({
      ...bank.create(),
      ...snapshots,
      nodeId: id,
      peers,
      transport,
      storage: levelStorage({ path: folder }),
    });
    client = bank.client(node);
    await node.start();
    await node.barrier({ timeoutMs: 30_000 });
  },
  isLeader: () => node.isLeader,
  stop: () => node.stop(),
  book: async (id, session) =>
    Number((await client.apply('book', { id, cents: 1n }, { session, timeoutMs: 30_000 })).value),
  freeze: (id) =>
    client.apply('freeze', id).then(
      () => 'done',
      ({ code }) => code,
    ),
  async account(id) {
    const { balance, opened, frozen = false } = (await client.read('account', id, { timeoutMs: 30_000 })).value;
    return {
      balance: Number(balance),
      opened: opened.getTime(),
      frozen,
      version: node.clusterInfo().applicationVersion,
    };
  },
});
