import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { heartbeat, TestNode } from '@raft/testing/internal';
import { expect, onTestFinished, test } from 'vitest';
import { steadyClock } from './steady-clock.ts';

const host = '127.0.0.1';

/** A node behind a proxy, with the hints that it has got. */
async function start(make, nodeId) {
  const transport = make({ host, port: 0 });
  const hints: string[] = [];
  const listen = transport.start.bind(transport);
  transport.start = (context) => listen({ ...context, clock: steadyClock(), onPeerDown: (id) => hints.push(id) });
  const node = new TestNode({ clusterId: 'c', nodeId, incarnation: nodeId }, transport);
  await node.start();
  const { port } = transport.address();
  const sockets: Socket[] = [];
  const proxy = createServer((front) => {
    const pair = [front, connect(port, host)];
    for (const [i, one] of pair.entries()) one.on('error', () => pair[1 - i].destroy()).pipe(pair[1 - i]);
    sockets.push(...pair);
  });
  await once(proxy.listen(0, host), 'listening');
  const reset = () => sockets.map((socket) => socket.destroy());
  const close = () => proxy.close() && reset();
  onTestFinished(() => close() && node.stop());
  return { node, hints, reset, close, address: { address: host, port: proxy.address().port } };
}

async function reaches(from, to) {
  const before = to.node.received.length;
  const send = () => from.node.transport.send(to.node.id, heartbeat(1)) ?? to.node.received.length;
  await expect.poll(send).toBeGreaterThan(before);
}

/** Defines the tests of `onPeerDown` for the transport that `make` creates. */
export function testPeerDown(make) {
  async function connected() {
    const [a, b] = await Promise.all(['a', 'b'].map((id) => start(make, id)));
    a.node.knows(b.node, b.address);
    b.node.knows(a.node, a.address);
    await Promise.all([reaches(a, b), reaches(b, a)]);
    return { a, b };
  }

  test('hints that a peer has ended, without a message to send', async () => {
    const { a, b } = await connected();
    await b.node.stop();
    await expect.poll(() => a.hints).toEqual(['b']);
  });

  test('gives no hint when all connections are reset', async () => {
    const { a, b } = await connected();
    for (const one of [a, b]) one.reset();
    await Promise.all([a.node.losesContact('b'), b.node.losesContact('a')]);
    await Promise.all([reaches(a, b), reaches(b, a)]);
    expect([...a.hints, ...b.hints]).toEqual([]);
  });

  test('gives no hint about a peer that cannot be dialled, until its own connection closes too', async () => {
    const { a, b } = await connected();
    b.close();
    const send = () => a.node.transport.send('b', heartbeat(1)) ?? a.node.reachability.length;
    await expect.poll(send).toBeGreaterThan(4);
    expect(a.hints).toEqual([]);
    await b.node.stop();
    await expect.poll(() => a.hints).toEqual(['b']);
  });
}
