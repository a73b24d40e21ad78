import assert from 'node:assert/strict';
import { CountingProxy } from '../counting-proxy.js';
import { sampleMessages } from '../messages.js';
import { type TestCluster, unhurried } from '../test-cluster.js';
import type { Case } from './case.js';

/** A new connection may have too small a window for a message, and a busy machine may delay the proxy. */
const attempts = 5;
const attemptMs = 1_000;

/** Sends a message of each size, flushes after each, and blocks the thread in the last `done`, as a synchronous write does. */
async function checkDeparture(cluster: TestCluster, sizes: readonly number[]): Promise<void> {
  const [a, b] = await cluster.pair({}, unhurried);
  const flush = a.transport.flush?.bind(a.transport);
  if (flush === undefined) return;
  const proxy = cluster.use(await CountingProxy.start(b.transport.address()));
  a.knows(b, proxy.address);
  const messages = sizes.map((size) => ({
    ...sampleMessages.proposeRequest,
    commands: [{ data: Buffer.alloc(size, 1), trace: '', session: false }],
  }));
  for (const message of messages) await a.sendUntilReceived(b, message);
  // Messages of one lane arrive in order, so no repeated one is under way after this.
  a.transport.send('b', { ...sampleMessages.proposeRequest, commands: [] });
  const isLast = ({ message }: (typeof b.received)[number]) =>
    message.type === 'proposeRequest' && message.commands.length === 0;
  await b.until(() => b.received.some(isLast), 'the delivery of a message on a working connection');
  for (let attempt = 0; attempt < attempts; attempt++) {
    const received = b.received.length + messages.length;
    const bytes = sizes.reduce((sum, size) => sum + size, proxy.bytes);
    let hasLeft: boolean | undefined;
    for (const message of messages) {
      a.transport.send('b', message);
      flush(() => {
        if (message === messages.at(-1)) hasLeft = proxy.blockUntil(bytes, attemptMs);
      });
    }
    await cluster.eventually(() => hasLeft !== undefined, "flush must call done: a node's writes wait for it");
    if (hasLeft) return;
    await b.receives(received);
  }
  assert.fail(
    'flush called done before the messages had left: the followers would sync after the leader, not beside it',
  );
}

export const flushCases: readonly Case[] = Object.entries({
  'a small message': [1_000],
  'a small message that follows another': [1_000, 1_000],
  'a large message': [400_000],
  'a small message that follows a large one': [300_000, 10_000],
}).map(([what, sizes]) => ({
  name: `has sent all of ${what} when it calls done, if it has flush`,
  needs: ['tcp', 'completeFlush'],
  run: (cluster) => checkDeparture(cluster, sizes),
}));
