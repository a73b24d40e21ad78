import assert from 'node:assert/strict';
import { assertUnchanged } from '../arrival.js';
import { heartbeat, sampleMessages } from '../messages.js';
import type { Case } from './case.js';

/** What a node relies on if the transport has it. */
export const optionalCases: readonly Case[] = [
  {
    name: 'names the node at an address, and rejects for another cluster or a closed port, if it has identify',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      if (a.transport.identify === undefined) return;
      await a.sendUntilReceived(b, heartbeat(1));
      const place = b.transport.address();
      assert.equal(await a.transport.identify(place), 'b');
      assert.equal(await a.transport.identify(a.transport.address()), 'a', 'members may share one list of addresses');
      await a.sendUntilReceived(b, heartbeat(2));
      const stranger = await cluster.start('c', { clusterId: 'another' });
      await assert.rejects(a.transport.identify(stranger.transport.address()), 'a node would join another cluster');
      await b.stop();
      await assert.rejects(a.transport.identify(place), 'a node would wait for ever');
    },
  },
  {
    name: 'calls back once for each flush, whether it is idle, sending, or has lost its peer',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      if (a.transport.flush === undefined) return;
      const calls: number[] = [];
      const flushTwice = (when: string): Promise<void> => {
        for (const at of [calls.push(0) - 1, calls.push(0) - 1]) a.transport.flush?.(() => calls[at]!++);
        return cluster.eventually(
          () => !calls.includes(0),
          `flush must call done ${when}: a node's writes wait for it`,
        );
      };
      await flushTwice('with nothing to send');
      await a.sendUntilReceived(b, heartbeat(1));
      a.transport.send('b', heartbeat(2));
      await flushTwice('after sending');
      await b.stop();
      a.transport.send('b', heartbeat(3));
      await a.losesContact('b');
      a.transport.send('b', heartbeat(4));
      await flushTwice('while a peer is down');
      assert.ok(
        calls.every((count) => count === 1),
        'flush called done twice: a node would write its entries twice',
      );
    },
  },
  {
    name: 'has copied a message when send returns, if it states copiesMessages',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      if (a.transport.copiesMessages !== true) return;
      const proposal = (size: number) => ({
        ...sampleMessages.proposeRequest,
        commands: [{ data: Buffer.alloc(size, 1), trace: '', session: false }],
      });
      // The first waits for the connection.
      for (const [at, size] of [100, 100, 200_000].entries()) {
        const message = proposal(size);
        a.transport.send('b', message);
        message.commands[0]?.data.fill(0);
        assertUnchanged((await b.receives(at + 1))[at]?.message, proposal(size), message.type);
      }
    },
  },
  {
    name: 'counts no sent bytes as queued, if it has stats',
    async run(cluster) {
      const [a, b] = await cluster.pair();
      await a.sendUntilReceived(b, sampleMessages.appendRequest);
      const isEmpty = () => a.transport.stats?.().peers.every(({ queuedBytes }) => queuedBytes === 0) ?? true;
      await cluster.eventually(isEmpty, "queuedBytes must return to 0: it counts against a node's memory budget");
    },
  },
];
