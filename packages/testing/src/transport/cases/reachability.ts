import assert from 'node:assert/strict';
import { assertCarries } from '../arrival.js';
import { heartbeat } from '../messages.js';
import type { Case } from './case.js';

export const reachabilityCases: readonly Case[] = [
  {
    name: 'reports a peer as reachable once it is connected',
    needs: ['connections'],
    async run(cluster) {
      const [a] = await cluster.pair();
      a.transport.send('b', heartbeat(1));
      await a.until(() => a.reachability.length > 0, 'a report');
      assert.deepEqual(a.reachability, [{ peerId: 'b', reachable: true, reason: '' }]);
    },
  },
  {
    name: 'reports an unreachable peer, and never throws',
    async run(cluster) {
      const a = await cluster.start('a');
      const b = await cluster.start('b');
      a.knows(b);
      await b.stop();
      for (let round = 0; round < 100; round++) a.transport.send('b', heartbeat(round));
      const { reason } = await a.losesContact('b');
      assert.notEqual(reason, '');
    },
  },
  {
    name: 'reports a peer with an unknown address, but not from within send',
    async run(cluster) {
      const a = await cluster.start('a');
      a.transport.send('nobody', heartbeat(1));
      assert.deepEqual(a.reachability, []);
      await a.losesContact('nobody');
    },
  },
  {
    name: 'reports an invalid address, and reaches the peer once it is corrected',
    async run(cluster) {
      const a = await cluster.start('a');
      const b = await cluster.start('b');
      a.transport.addPeer({ id: 'b', address: 'no\naddress', port: 1 });
      a.transport.send('b', heartbeat(1));
      await a.losesContact('b');
      a.knows(b);
      await a.sendUntilReceived(b, heartbeat(2));
    },
  },
  {
    name: 'reports the loss of a connection',
    needs: ['tcp'],
    async run(cluster) {
      const { a, b, proxy } = await cluster.pairWithProxy();
      await a.sendUntilReceived(b, heartbeat(1));
      proxy.cut();
      await a.losesContact('b');
      await a.sendUntilReceived(b, heartbeat(2));
      assert.equal(a.reachability.at(-1)?.reachable, true);
    },
  },
  {
    name: 'detects a silently dead connection, and reconnects',
    needs: ['tcp'],
    async run(cluster) {
      const { a, b, proxy } = await cluster.pairWithProxy();
      await a.sendUntilReceived(b, heartbeat(1));
      proxy.vanish();
      await a.sendUntilReceived(b, heartbeat(2));
      assert.ok(
        a.reachability.some(({ reachable }) => !reachable),
        'onUnreachable must report the lost messages',
      );
    },
  },
  {
    name: 'reconnects to a restarted peer',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      await a.sendUntilReceived(b, heartbeat(1));
      const { port } = b.transport.address();
      await b.stop();
      a.transport.send('b', heartbeat(2));
      await a.losesContact('b');
      const again = await cluster.start('b', {}, { port });
      await a.sendUntilReceived(again, heartbeat(3));
    },
  },
  {
    name: 'follows a peer to another address',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      await a.sendUntilReceived(b, heartbeat(1));
      const moved = await cluster.start('b');
      a.knows(moved);
      await a.sendUntilReceived(moved, heartbeat(2));
      const before = b.received.length;
      await a.sendUntilReceived(moved, heartbeat(3));
      assert.equal(b.received.length, before);
    },
  },
  {
    name: 'responds to a peer without a configured address at its advertised address',
    async run(cluster) {
      const a = await cluster.start('a');
      const b = await cluster.start('b');
      b.knows(a);
      b.transport.send('a', heartbeat(1));
      await a.receives(1);
      await a.sendUntilReceived(b, heartbeat(2));
    },
  },
  {
    name: 'sends nothing to a peer that was removed, until it is added again',
    async run(cluster) {
      const a = await cluster.start('a');
      const b = await cluster.start('b');
      a.knows(b);
      await a.sendUntilReceived(b, heartbeat(1));
      a.transport.removePeer('b');
      a.transport.send('b', heartbeat(2));
      await a.losesContact('b');
      const rounds = b.received.map(({ message }) => message.type === 'heartbeatRequest' && message.round);
      assert.ok(!rounds.includes(2), 'a message reached the removed peer');
      a.knows(b);
      await a.sendUntilReceived(b, heartbeat(3));
    },
  },
  {
    name: 'delivers once to a peer that is added again with the same address',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      a.knows(b);
      await assertCarries(a, b, heartbeat(1), heartbeat(2));
    },
  },
  {
    name: 'forgets only the address of a removed peer: it still hears that peer, and reaches the others',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      const c = await cluster.start('c');
      a.knows(c);
      a.transport.removePeer('b');
      await a.sendUntilReceived(c, heartbeat(1));
      await b.sendUntilReceived(a, heartbeat(2));
    },
  },
  {
    name: 'keeps reporting losses while a peer is down, but not from within send',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      await b.stop();
      const isReportedAgain = (): boolean => {
        const before = a.reachability.length;
        a.transport.send('b', heartbeat(1));
        assert.ok(a.reachability.length === before, 'a callback was made from within send');
        return a.reachability.filter(({ reachable }) => !reachable).length >= 2;
      };
      await cluster.eventually(
        isReportedAgain,
        "onUnreachable must report later losses too: they make a node try a peer's other addresses",
      );
    },
  },
  {
    name: 'responds to a peer without a configured address at its latest address',
    async run(cluster) {
      const a = await cluster.start('a');
      const runs = [await cluster.start('b'), await cluster.start('b', { incarnation: 'next run' })];
      for (const [round, b] of runs.entries()) {
        b.knows(a);
        await b.sendUntilReceived(a, heartbeat(round));
        await a.sendUntilReceived(b, heartbeat(round));
        await b.stop();
      }
    },
  },
];
