import { readFileSync } from 'node:fs';
import { memoryStorage, RaftNode } from '@raft/core';
import { describe, expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { runProgram, whyNoService } from '../../../tooling/services/index.mjs';
import { grpcTransport } from '../src/index.js';

const missing = await whyNoService('grpcurl');
const page = readFileSync(new URL('../README.md', import.meta.url), 'utf8');

async function leader(): Promise<string> {
  const [port] = await freePorts(1);
  const node = new RaftNode({
    nodeId: 'node-1',
    clusterId: 'orders',
    peers: [{ id: 'node-1', address: '127.0.0.1', port }],
    stateMachine: { apply: () => null, query: () => null, async *snapshot() {}, async restore() {} },
    storage: memoryStorage(),
    transport: grpcTransport({ host: '127.0.0.1', port, reflection: true }),
  });
  onTestFinished(() => node.stop());
  await node.start();
  await node.barrier();
  return `127.0.0.1:${port}`;
}

describe.skipIf(missing !== undefined)('grpcurl', { timeout: 60_000 }, () => {
  it("sends the manual's call, and prints the node's term", async () => {
    const call = { ...JSON.parse(/```json\n(\{\s*"caller".*?)```/s.exec(page)[1]), request: {} };
    const line = /^grpcurl (.*) < call\.json$/m.exec(page)[1].replace('127.0.0.1:7001', await leader());
    expect(await runProgram('grpcurl', line.split(' '), JSON.stringify(call))).toMatch(/"term": "\d+"/);
  });

  it('sees a map where raft.proto has one', async () => {
    const description = await runProgram('grpcurl', ['-plaintext', await leader(), 'describe', 'raft.v1.Metadata']);
    expect(description).toContain('map<string, string> values = 1;');
  });
});
