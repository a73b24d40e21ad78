import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { memoryStorage, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { hasAllRounds } from '../../../tooling/vitest/rounds.ts';
import { grpcTransport } from '../src/index.js';

const value = 'pay 100';
const http2HeaderBytes = 9;
/** Each flip costs a new connection, so this takes a sample. `RAFT_BIT_STEP=1` flips every bit, in ten minutes. */
const step = Number(process.env.RAFT_BIT_STEP ?? (hasAllRounds ? 9 : 41));

/** Flips the bit `next` of the HTTP/2 frame that carries the value, once. */
async function startProxy(port) {
  const proxy = { next: null, frameBits: Number.POSITIVE_INFINITY };
  const server = createServer({ noDelay: true }, (from) => {
    const to = connect({ port, host: '127.0.0.1', noDelay: true });
    from.on('data', (bytes) => {
      const at = proxy.next === null ? -1 : bytes.indexOf(value);
      const endOf = (start) => start + http2HeaderBytes + bytes.readUIntBE(start, 3);
      if (at >= 0) {
        let start = 0;
        while (endOf(start) <= at) start = endOf(start);
        proxy.frameBits = 8 * (endOf(start) - start);
        bytes[start + (proxy.next >> 3)] ^= 1 << (proxy.next & 7);
        proxy.next = null;
      }
      to.write(bytes);
    });
    to.pipe(from);
    from.on('error', () => {}).on('close', () => to.destroy());
    to.on('error', () => {}).on('close', () => from.destroy());
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return Object.assign(proxy, { port: server.address().port });
}

it('no flipped bit of a forwarded write changes data or stops a member', { timeout: 900_000 }, async () => {
  const ports = await freePorts(2);
  const proxy = await startProxy(ports[0]);
  const peers = [proxy.port, ports[1]].map((port, i) => ({ id: 'ab'[i], address: '127.0.0.1', port }));
  const [a, b] = peers.map(({ id }, i) => {
    const transport = grpcTransport({
      host: '127.0.0.1',
      port: ports[i],
      timeoutMs: 400,
      circuitBreaker: { circuitBreakerThreshold: 10_000 },
    });
    const parts = { stateMachine: new KvStateMachine(), storage: memoryStorage(), transport };
    return new RaftNode({ nodeId: id, peers, ...parts });
  });
  onTestFinished(() => Promise.all([a, b].map((node) => node.stop({ graceful: false }))));
  await Promise.all([a.start(), b.start()]);

  for (let bit = 0; bit < proxy.frameBits; bit += step) {
    proxy.next = bit;
    while (proxy.next !== null) {
      if (!a.isLeader) await a.transferLeadership('a').catch(() => {});
      // The write may be lost. Once a later one has passed, the leader has read or dropped it.
      b.apply({ type: 'set', key: 'order', value }, { timeoutMs: 50 }).catch(() => {});
      const passes = () => b.apply({ type: 'delete', key: 'none' }, { timeoutMs: 50 }).then(Boolean, () => false);
      await expect.poll(async () => a.failure ?? b.failure ?? passes(), { timeout: 60_000, interval: 1 }).toBeTruthy();
      expect([a.failure, b.failure], `bit ${bit}`).toEqual([null, null]);
    }
    const { entries } = (await a.read({ type: 'range' }, { consistency: 'local' })).value;
    for (const entry of entries) expect(entry, `bit ${bit}`).toMatchObject({ key: 'order', value });
  }
  expect(proxy.frameBits).toBeGreaterThan(400);
});
