import { systemClock } from '@raft/core';
import { RecordingLogger, TestNode, type TestNodeOptions } from '@raft/testing/internal';
import { FrameKind } from '@raft/wire/transport';
import { onTestFinished } from 'vitest';
import { type TcpTransportOptions, tcpTransport } from '../../src/index.js';
import { RawListener, RawSocket } from './raw-socket.js';

const closeAfterTest = (item: { close(): Promise<void> }): void => onTestFinished(() => item.close());

export interface LoggedNode {
  readonly node: TestNode;
  readonly logger: RecordingLogger;
}

/** The node `node` of cluster `test`, started, and stopped after the test. */
export async function startNode(
  options: TcpTransportOptions = {},
  nodeOptions: TestNodeOptions & { nodeId?: string } = {},
): Promise<LoggedNode> {
  const logger = new RecordingLogger();
  const { nodeId = 'node', clock = systemClock, ...rest } = nodeOptions;
  const transport = tcpTransport({ host: '127.0.0.1', port: 0, ...options });
  const identity = { clusterId: 'test', nodeId, incarnation: `data of ${nodeId}` };
  const node = new TestNode(identity, transport, { clock, logger, ...rest });
  closeAfterTest({ close: () => node.stop() });
  await node.start();
  return { node, logger };
}

/** A listener that is closed after the test. */
export async function startListener(): Promise<RawListener> {
  const listener = await RawListener.start();
  closeAfterTest(listener);
  return listener;
}

/** Waits until the node has read whatever was sent to it before. */
export async function roundTrip(node: TestNode): Promise<void> {
  const raw = await RawSocket.greet(node.transport.address(), { nodeId: 'witness' });
  await raw.answer();
  raw.say(FrameKind.ping);
  await raw.hears(2);
  raw.destroy();
}
