import assert from 'node:assert/strict';
import { laneOf } from '@raft/base/helpers';
import { assertSameList } from '../../kit/same-list.js';
import { assertCarries } from '../arrival.js';
import { messageVariants } from '../message-variants.js';
import { heartbeat, plain, sampleMessages, snapshotChunk } from '../messages.js';
import { maxMessageBytes, unhurried } from '../test-cluster.js';
import type { Case } from './case.js';

export const deliveryCases: readonly Case[] = [
  {
    name: 'delivers every type of message unchanged',
    async run(cluster) {
      const [a, b] = await cluster.pair({}, unhurried);
      for (const message of Object.values(sampleMessages)) await assertCarries(a, b, message);
    },
  },
  {
    name: 'delivers zero, false, null, empty and large values unchanged',
    async run(cluster) {
      const [a, b] = await cluster.pair({}, unhurried);
      for (const message of messageVariants()) await assertCarries(a, b, message);
    },
  },
  {
    name: 'keeps the order of large and small messages of different types in each lane',
    async run(cluster) {
      const [a, b] = await cluster.pair({}, unhurried);
      const commands = [{ data: Buffer.alloc(200_000), trace: '', session: false }];
      const call = { ...sampleMessages.callRequest, body: JSON.stringify('x'.repeat(50_000)) };
      for (const large of [call, { ...sampleMessages.proposeRequest, commands }, snapshotChunk(1, 200_000)]) {
        const small = Object.values(sampleMessages).filter((message) => laneOf(message) === laneOf(large));
        await assertCarries(a, b, large, ...small, ...small.toReversed());
      }
    },
  },
  {
    name: 'delivers a message again that the node sends again',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      await assertCarries(a, b, sampleMessages.voteRequest, sampleMessages.voteRequest);
    },
  },
  {
    name: 'delivers a message only to its addressee',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      const c = await cluster.start('c');
      a.knows(c);
      await assertCarries(a, c, heartbeat(1));
      await assertCarries(a, b, sampleMessages.voteResponse);
      await assertCarries(a, c, heartbeat(2));
      const isAstray = [...a.received, ...c.received].some(({ message }) => message.type === 'voteResponse');
      assert.ok(!isAstray, 'a vote for b reached another node');
    },
  },
  {
    name: 'identifies the sender of a message',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      a.transport.send('b', heartbeat(1));
      const [first] = await b.receives(1);
      assert.deepEqual({ ...first?.from }, { id: 'a', incarnation: 'data of a' });
    },
  },
  {
    name: 'keeps the order of 10,000 messages in a lane',
    async run(cluster) {
      const [a, b] = await cluster.pair({}, unhurried);
      const count = 10_000;
      for (let round = 0; round < count; round++) a.transport.send('b', heartbeat(round));
      const received = await b.receives(count);
      const rounds = received.map(({ message }) => (message.type === 'heartbeatRequest' ? message.round : -1));
      assertSameList(rounds, [...Array(count).keys()], 'the order of the messages');
    },
  },
  {
    name: 'delivers in both directions at once',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      for (let round = 0; round < 100; round++) {
        a.transport.send('b', heartbeat(round));
        b.transport.send('a', heartbeat(round));
      }
      assert.equal((await a.receives(100)).length, 100);
      assert.equal((await b.receives(100)).length, 100);
    },
  },
  {
    name: 'sends one message object to several peers',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      const c = await cluster.start('c');
      a.knows(c);
      const message = snapshotChunk(1, 10_000);
      for (const peer of ['b', 'c']) a.transport.send(peer, message);
      for (const node of [b, c]) {
        const [first] = await node.receives(1);
        assert.deepEqual(plain(first!.message), plain(message));
      }
    },
  },
  {
    name: 'never changes the bytes of a message that was delivered',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      const count = 200;
      for (let round = 0; round < count; round++) a.transport.send('b', snapshotChunk(round, 1 + round * 10));
      for (const { message } of await b.receives(count)) {
        assert.equal(message.type, 'snapshotRequest');
        if (message.type === 'snapshotRequest') {
          assert.deepEqual(plain(message), plain(snapshotChunk(message.round, message.data.length)));
        }
      }
    },
  },
  {
    name: 'delivers a message of nearly the largest size',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      const message = snapshotChunk(1, maxMessageBytes - 2_048);
      a.transport.send('b', message);
      const [first] = await b.receives(1);
      assert.deepEqual(plain(first!.message), plain(message));
    },
  },
  {
    name: 'drops a message that is too large, reports it, and delivers the next one',
    needs: ['messageLimit'],
    async run(cluster) {
      const [a, b] = await cluster.pair();
      a.transport.send('b', snapshotChunk(1, 10));
      a.transport.send('b', snapshotChunk(2, maxMessageBytes + 1));
      a.transport.send('b', snapshotChunk(3, 10));
      const rounds = (await b.receives(2)).map(({ message }) => message.type === 'snapshotRequest' && message.round);
      assert.deepEqual(rounds, [1, 3]);
      await a.losesContact('b');
    },
  },
];
