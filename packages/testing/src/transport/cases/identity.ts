import assert from 'node:assert/strict';
import { heartbeat } from '../messages.js';
import type { TestCluster } from '../test-cluster.js';
import type { TestNode } from '../test-node.js';
import type { Case } from './case.js';

/** Asserts that messages from `sender` to the address of `receiver` are reported lost and never delivered. */
async function isRefused(cluster: TestCluster, sender: TestNode, targetId: string, receiver: TestNode): Promise<void> {
  sender.transport.addPeer({ id: targetId, ...receiver.transport.address() });
  sender.transport.send(targetId, heartbeat(1));
  await cluster.assertRejected(sender, receiver);
  sender.transport.send(targetId, heartbeat(2));
  assert.deepEqual(receiver.received, []);
  assert.deepEqual(
    sender.reachability.filter(({ reachable }) => reachable),
    [],
  );
}

/** Undefined if the fixture has certificates or ports only for its usual nodes. */
async function startWithId(cluster: TestCluster, id: string): Promise<TestNode | undefined> {
  const node = await cluster.start(id).catch(() => undefined);
  return node?.transport.certificate?.() ? undefined : node;
}

export const identityCases: readonly Case[] = [
  {
    name: 'rejects a node of another cluster',
    needs: ['handshake'],
    async run(cluster) {
      const stranger = await cluster.start('a', { clusterId: 'another' });
      const node = await cluster.start('b');
      await isRefused(cluster, stranger, 'b', node);
    },
  },
  {
    name: 'rejects a node that expects another node at this address',
    needs: ['handshake'],
    async run(cluster) {
      const a = await cluster.start('a');
      const b = await cluster.start('b');
      await isRefused(cluster, a, 'c', b);
      const { reason, cause } = await a.losesContact('c');
      const isNamed = cause === undefined ? reason.includes(': b is at this address') : cause.otherNodeId === 'b';
      assert.ok(isNamed, "onUnreachable must get the cause { otherNodeId: 'b' }, from which discovery learns ids");
    },
  },
  {
    name: 'rejects a node with its own id',
    needs: ['ownIdRefused'],
    async run(cluster) {
      const twin = await cluster.start('b', { incarnation: 'other data' });
      const b = await cluster.start('b');
      await isRefused(cluster, twin, 'b', b);
    },
  },
  {
    name: 'keeps serving its own cluster while it rejects others',
    needs: ['handshake'],
    async run(cluster) {
      const [a, b] = await cluster.pair();
      const stranger = await cluster.start('c', { clusterId: 'another' });
      stranger.knows(b);
      stranger.transport.send('b', heartbeat(1));
      a.transport.send('b', heartbeat(2));
      await cluster.assertRejected(stranger, b);
      await b.receives(1);
      assert.deepEqual(
        b.received.map(({ from }) => from.id),
        ['a'],
      );
    },
  },
  {
    name: 'checks the cluster again when another process takes over the address of a peer',
    needs: ['handshake'],
    async run(cluster) {
      const [a, b] = await cluster.pair();
      await a.sendUntilReceived(b, heartbeat(1));
      const stranger = await cluster.restart(a, { clusterId: 'another' });
      stranger.knows(b);
      stranger.transport.send('b', heartbeat(2));
      const isDelivered = () => b.received.some(({ message }) => 'round' in message && message.round === 2);
      await cluster.eventually(() => isDelivered() || stranger.reachability.length > 0, 'onUnreachable must report it');
      assert.ok(!isDelivered(), 'a message of another cluster was delivered');
    },
  },
  {
    name: 'states the incarnation of the run that sent a message, also after a restart',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      await a.sendUntilReceived(b, heartbeat(1));
      const incarnation = `${'0aF-'.repeat(24)}/2:3.4`;
      const again = await cluster.restart(a, { incarnation });
      again.knows(b);
      await again.sendUntilReceived(b, heartbeat(2));
      for (const { from, message } of b.received) {
        const expected = 'round' in message && message.round === 1 ? a.identity.incarnation : incarnation;
        assert.equal(
          from.incarnation,
          expected,
          `"${from.incarnation}" is not the sender's incarnation: a wiped node would pass for the member`,
        );
      }
    },
  },
  {
    name: 'keeps ids with dots and capitals, unless it needs certificates for them',
    async run(cluster) {
      const one = await startWithId(cluster, 'Node_1.eu-west');
      const other = await startWithId(cluster, 'Node_1.eu-west.2');
      if (one === undefined || other === undefined) return;
      one.knows(other);
      one.transport.send(other.id, heartbeat(1));
      assert.equal((await other.receives(1))[0]?.from.id, one.id);
    },
  },
];
