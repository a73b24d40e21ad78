import { TestNode } from '@raft/testing/internal';
import { onTestFinished } from 'vitest';
import { type GrpcTransportOptions, grpcTransport } from '../../src/index.js';

/** A node that is stopped after the test. */
export async function startNode(options: GrpcTransportOptions = {}, nodeId = 'node'): Promise<TestNode> {
  const transport = grpcTransport({ host: '127.0.0.1', port: 0, ...options });
  const node = new TestNode({ clusterId: 'test', nodeId, incarnation: 'data' }, transport);
  onTestFinished(() => node.stop());
  await node.start();
  return node;
}
