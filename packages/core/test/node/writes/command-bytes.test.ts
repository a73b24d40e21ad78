import { describe, expect, it } from 'vitest';
import { range } from '../../../../../tooling/vitest/lists.ts';
import { EntryBlock, memoryTransport, rawCodec, silentLogger } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { addressOf, TestCluster, until } from '../support/cluster.js';

/** As a transport over sockets: every node has its own bytes, and a changed block is noticed. */
function copying(transport) {
  const copyOf = ({ bytes }) => EntryBlock.decode(Buffer.from(bytes));
  const send = (to, message) =>
    transport.send(to, message.type === 'appendRequest' ? { ...message, blocks: message.blocks.map(copyOf) } : message);
  return { ...transport, send, copiesMessages: true };
}

/** Three nodes whose state machines record each command, and then overwrite it. */
async function start(copiesMessages, tuning = {}) {
  const errors = [];
  const logger = { ...silentLogger, child: () => logger, error: (_, message) => errors.push(message) };
  const cluster = new TestCluster(['a', 'b', 'c'], { ...tuning, codec: rawCodec, logger });
  const seen = { a: [], b: [], c: [] };
  const startOne = (id) => {
    const transport = memoryTransport({ network: cluster.network, port: addressOf(id).port });
    const apply = ({ command }) => {
      seen[id].push(command.readUInt16LE(0));
      command.fill(0xff);
    };
    return cluster.start(id, {
      stateMachine: { apply, async *snapshot() {} },
      transport: copiesMessages ? copying(transport) : transport,
    });
  };
  await Promise.all(cluster.ids.map(startOne));
  const buffer = Buffer.alloc(200);
  const command = (n) => {
    buffer.writeUInt16LE(n);
    return buffer;
  };
  const expectAll = async (numbers) => {
    await until(() => Object.values(seen).every(({ length }) => length >= numbers.length));
    expect(seen).toEqual({ a: numbers, b: numbers, c: numbers });
    expect(errors).toEqual([]);
  };
  return { cluster, command, expectAll };
}

describe.each([
  ['passes objects', false],
  ['copies messages', true],
])(
  'with a caller that reuses its buffer, a state machine that changes commands and a transport that %s',
  (_, copies) => {
    it.each(['leader', 'follower'])('every node applies the original bytes that the %s was given', async (role) => {
      const { cluster, command, expectAll } = await start(copies);
      await using _cluster = cluster;
      const node = await cluster[role]();
      for (const [from, count] of [
        [0, 3],
        [3, 700],
        [703, 50],
      ]) {
        await Promise.all(range(count, from).map((n) => node.apply(command(n))));
      }
      await expectAll(range(753));
    });

    it('a follower that was away catches up with the original commands', async () => {
      const { cluster, command, expectAll } = await start(copies);
      await using _cluster = cluster;
      const leader = await cluster.leader();
      cluster.network.isolate((await cluster.follower()).nodeId);
      for (const from of [0, 100, 200]) await Promise.all(range(100, from).map((n) => leader.apply(command(n))));
      cluster.network.heal();
      await expectAll(range(300));
      await after(3_000);
      await expectAll(range(300));
    });

    it('commands that wait for a later batch keep their bytes', async () => {
      const { cluster, command, expectAll } = await start(copies, { replicationBatchSize: 2 });
      await using _cluster = cluster;
      const leader = await cluster.leader();
      const applied = range(20).map((n) => leader.apply(command(n)));
      await applied[0];
      applied.push(...range(20, 20).map((n) => leader.apply(command(n))));
      await Promise.all(applied);
      await expectAll(range(40));
    });

    it('a repeated command of a session is recognised', async () => {
      const { cluster, command, expectAll } = await start(copies);
      await using _cluster = cluster;
      const leader = await cluster.leader();
      const options = { session: { id: 'client', sequence: 1 } };
      const first = leader.apply(command(7), options);
      command(8);
      expect((await leader.apply(command(7), options)).index).toBe((await first).index);
      await expectAll([7]);
    });
  },
);
