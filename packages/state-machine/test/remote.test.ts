import { CommandRejected } from '@raft/core';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { Cluster } from '../../client/test/support/cluster.ts';
import { defineStateMachine } from '../src/index.ts';

const echo = (_, payload) => payload;
const bank = defineStateMachine({
  initial: { accounts: new Map() },
  commands: {
    book({ accounts }, { id, cents }, { wallTime }) {
      if (!accounts.has(id)) accounts.set(id, { balance: 0n, opened: new Date(wallTime) });
      const account = accounts.get(id);
      account.balance += cents;
      if (account.balance < 0n) throw new CommandRejected('overdrawn', { missing: -account.balance });
      return account.balance;
    },
    echo,
    parse: echo,
  },
  queries: { account: ({ accounts }, id) => accounts.get(id), echo, parse: echo },
  schemas: { parse: z.string().transform((text) => new Date(text)) },
});

async function start() {
  const cluster = await Cluster.start(1, {}, bank.create());
  const client = bank.client(await cluster.connect({ codec: bank.create().codec }));
  return { ...client, cluster, [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose]() };
}

it('the bank works through a remote client, with BigInt and Date', async () => {
  await using remote = await start();
  expect((await remote.apply('book', { id: 'ada', cents: 500n })).value).toBe(500n);
  await expect(remote.apply('book', { id: 'ada', cents: -501n })).rejects.toMatchObject({
    code: 'RAFT_COMMAND_REJECTED',
    message: 'overdrawn',
    indeterminate: false,
  });
  expect((await remote.read('account', 'ada')).value).toEqual({ balance: 500n, opened: expect.any(Date) });
});

it('payloads and results of commands and queries keep their types', async () => {
  await using remote = await start();
  const nested = new Map([[1n, new Set([new Date(5), Number.NaN])]]);
  for (const value of [undefined, null, -0, nested, Buffer.from('a'), Uint8Array.of(1), { type: 'parse', other: 1 }]) {
    expect((await remote.apply('echo', value)).value).toStrictEqual(value);
    expect((await remote.read('echo', value)).value).toStrictEqual(value);
  }
});

it('the node runs the schema of a remote command once, and not for a query of the same name', async () => {
  await using remote = await start();
  expect((await remote.apply('parse', '2000-01-01')).value).toEqual(new Date('2000-01-01'));
  await expect(remote.apply('parse', 1)).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND', indeterminate: false });
  expect((await remote.read('parse', 1)).value).toBe(1);
});

it('a client without the codec still sends and receives JSON', async () => {
  await using remote = await start();
  const plain = bank.client(await remote.cluster.connect());
  expect((await plain.apply('echo', { a: [1] })).value).toEqual({ a: [1] });
});
