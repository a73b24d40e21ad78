import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { holdsWithin } from '../../kit/waiting.js';
import { lanes, messageIn, sampleMessages } from '../messages.js';
import type { TestNode } from '../test-node.js';
import type { Case } from './case.js';

/** One for each lane, of types that nothing else in these tests sends. */
const sentOnce = [sampleMessages.callRequest, sampleMessages.proposeRequest, sampleMessages.snapshotResponse];

/** How long to wait for a late copy: six times the reconnect delay of the tests. */
const quietMs = 300;

function copiesAt(nodes: readonly TestNode[]): number[] {
  const received = nodes.flatMap((node) => node.received);
  return sentOnce.map(({ type }) => received.filter(({ message }) => message.type === type).length);
}

async function connect(from: TestNode, to: TestNode, round: number): Promise<void> {
  await Promise.all(lanes.map((lane) => from.sendUntilReceived(to, messageIn[lane](round))));
}

/** Waits for the repeats that `connect` has queued, and for their replies: a fault must hit the next messages, and not those. */
async function drain(from: TestNode, to: TestNode): Promise<void> {
  const round = 99;
  for (const lane of lanes) from.transport.send(to.id, messageIn[lane](round));
  const last = () => to.received.filter(({ message }) => 'round' in message && message.round === round);
  await holdsWithin(5_000, () => last().length >= lanes.length);
  // On a busy machine, one long timer could end before any socket is read.
  for (let turn = 0; turn < 10; turn++) await sleep(5);
}

/** They need not arrive: the transport may be waiting for a reply that was dropped. */
async function sendOnce(from: TestNode, to: TestNode): Promise<void> {
  for (const message of sentOnce) from.transport.send(to.id, message);
  await holdsWithin(1_000, () => !copiesAt([to]).includes(0));
}

/** Gives the node a moment for it. Other tests demand the report. */
async function noticesLoss(node: TestNode): Promise<void> {
  await holdsWithin(quietMs, () => node.reachability.some(({ reachable }) => !reachable));
}

async function assertNoCopy(...receivers: TestNode[]): Promise<void> {
  const hasCopy = await holdsWithin(quietMs, () => copiesAt(receivers).some((copies) => copies > 1));
  assert.ok(
    !hasCopy,
    'delivery is at most once, but a message arrived twice: a forwarded write would be applied twice',
  );
}

export const atMostOnceCases: readonly Case[] = [
  ...(['cut', 'vanish'] as const).map(
    (fault): Case => ({
      name: `sends no message again whose connection ${fault === 'cut' ? 'breaks' : 'falls silent'} before any reply`,
      needs: ['tcp'],
      async run(cluster) {
        const { a, b, proxy } = await cluster.pairWithProxy();
        await connect(a, b, 1);
        await drain(a, b);
        proxy.dropReplies();
        await sendOnce(a, b);
        proxy[fault]();
        if (fault === 'cut') await noticesLoss(a);
        await connect(a, b, 2);
        await assertNoCopy(b);
      },
    }),
  ),
  {
    name: 'delivers no message again after a restart of its receiver or its sender',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      await connect(a, b, 1);
      await sendOnce(a, b);
      const { port } = b.transport.address();
      await b.stop();
      a.transport.send('b', messageIn.control(0));
      await noticesLoss(a);
      const newB = await cluster.start('b', { incarnation: 'next run' }, { port });
      await connect(a, newB, 2);
      const newA = await cluster.restart(a);
      newA.knows(newB);
      await connect(newA, newB, 3);
      await assertNoCopy(b, newB);
    },
  },
  {
    name: 'neither repeats nor reorders a stream of messages whose connection is cut',
    needs: ['tcp'],
    async run(cluster) {
      const { a, b, proxy } = await cluster.pairWithProxy();
      await connect(a, b, 1);
      for (let id = 1; id <= 100; id++) {
        a.transport.send('b', { ...sampleMessages.proposeRequest, id });
        await sleep(2);
        if (id === 30) proxy.cut();
      }
      await connect(a, b, 2);
      const ids = b.received.flatMap(({ message }) => (message.type === 'proposeRequest' ? [message.id] : []));
      for (const [at, id] of ids.entries()) {
        assert.ok(
          id > (ids[at - 1] ?? 0),
          `delivery is at most once and in order, but ${id} arrived after ${ids[at - 1]}`,
        );
      }
    },
  },
];
