import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { defineStateMachine } from '@raft/state-machine';

type Account = { balance: bigint; opened: Date; frozen?: boolean };

const bank = defineStateMachine({
  initial: { accounts: new Map<string, Account>() },
  commands: {
    book({ accounts }, { id, cents }: { id: string; cents: bigint }, { wallTime }) {
      if (!accounts.has(id)) accounts.set(id, { balance: 0n, opened: new Date(wallTime) });
      const account = accounts.get(id)!;
      account.balance += cents;
      if (account.balance < 0n || account.frozen) throw new Error(`cannot book ${cents} on ${id}`); // undoes everything
      return account.balance;
    },
    freeze({ accounts }, id: string) {
      accounts.get(id)!.frozen = true;
    },
  },
  queries: { account: ({ accounts }, id: string) => accounts.get(id) },
  // Version 2 adds freeze, and a bonus for the accounts that exist when it takes effect.
  version: 2,
  since: { freeze: 2 },
  migrate: {
    2({ accounts }) {
      for (const account of accounts.values()) account.balance += 100n;
    },
  },
});

const node = new RaftNode({
  ...bank.create(),
  nodeId: 'node-1',
  peers: [{ id: 'node-1', address: 'memory', port: 1 }],
  storage: memoryStorage(),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});
await node.start();
const client = bank.client(node);
await client.apply('book', { id: 'ada', cents: 500n });
await client.apply('freeze', 'ada');
const { value } = await client.read('account', 'ada');
console.log(value?.frozen, value?.opened instanceof Date); // true true
await node.stop();
