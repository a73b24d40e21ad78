import { heartbeat, TestNode } from '@raft/testing/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { anyValues, spoilEachField } from '../../../tooling/vitest/spoil.ts';
import { tcpTransport } from '../src/index.js';

/** The options that both transports share. The host and the port are left alone, so that only loopback is used. */
const valid = {
  advertiseAddress: '127.0.0.1',
  advertisePort: 1,
  maxMessageBytes: 65_536,
  timeoutMs: 5_000,
  connectionTimeoutMs: 5_000,
  idleTimeoutMs: 5_000,
  keepAlive: true,
  keepAliveIntervalMs: 5_000,
  keepAliveTimeoutMs: 5_000,
  maxConnections: 5,
  maxQueueBytes: 65_536,
  multiplexing: true,
  compression: { enabled: true, level: 1, thresholdBytes: 1 },
  clusterSecret: 'known to every node',
  previousClusterSecrets: ['known before'],
  allowUnauthenticated: false,
  circuitBreaker: { circuitBreakerThreshold: 5, circuitBreakerTimeoutMs: 5_000 },
};

const nodeOf = (nodeId, options) =>
  new TestNode({ clusterId: 'c', nodeId, incarnation: 'i' }, tcpTransport({ ...options, host: '127.0.0.1', port: 0 }));

it('a wrong option is rejected or ignored when the transport is created, and never makes `send` throw', {
  timeout: 300_000,
}, async () => {
  async function check(spoil) {
    let a: TestNode;
    try {
      a = nodeOf('a', spoil(valid));
    } catch {
      return;
    }
    const b = nodeOf('b', { clusterSecret: valid.clusterSecret });
    try {
      await Promise.all([a.start(), b.start()]);
      a.knows(b);
      a.transport.send('b', heartbeat(1));
      await a.until(() => a.reachability.length > 0, 'the outcome of the dial');
    } finally {
      await Promise.all([a.stop(), b.stop()]);
    }
  }
  await check((options) => options);
  await spoilEachField(valid, check, { values: anyValues, draws: 40 });
});

it('wrong limits of the circuit breaker give a warning, because a node without peers runs with them', () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  nodeOf('a', { circuitBreaker: { circuitBreakerTimeoutMs: Number.POSITIVE_INFINITY } });
  expect(warn.mock.calls).toEqual([[expect.stringContaining('circuitBreakerTimeoutMs'), 'RaftOptionWarning']]);
});
