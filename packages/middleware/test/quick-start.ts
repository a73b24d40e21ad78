import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode, type StateMachine } from '@raft/core';
import { compose, consensusHeaders, consistency, readOnlyRouting, toExpress } from '@raft/middleware';
import express from 'express';

class Counter implements StateMachine<number, number, null, number> {
  private total = 0;
  apply({ command }: { command: number }): number {
    this.total += command;
    return this.total;
  }
  query(): number {
    return this.total;
  }
  async *snapshot(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(String(this.total));
  }
  async restore(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
    this.total = Number(await text(snapshot));
  }
}

const port = Number(process.env.PORT ?? 3000);
const appUrl = `http://127.0.0.1:${port}`;
const counter = new Counter();
const node = new RaftNode({
  nodeId: 'node-1',
  peers: [{ id: 'node-1', address: 'memory', port: 1 }],
  appUrl, // where the other nodes reach this node's application
  stateMachine: counter,
  storage: memoryStorage(),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});
await node.start();
await node.barrier(); // waits until the cluster takes writes

const app = express();
// Any node serves reads, at the consistency that the request asks for. Writes are forwarded to the leader.
const rules = compose(consensusHeaders(node), readOnlyRouting(node, { mode: 'forward' }), consistency(node));
app.use(toExpress(rules));
app.get('/total', (_, response) => void response.json(counter.query()));
app.post('/total', async (_, response) => void response.json((await node.apply(1)).value));

const server = createServer(app).listen(port, '127.0.0.1', async () => {
  const response = await fetch(`${appUrl}/total`, { method: 'POST' });
  console.log(await response.json(), response.headers.get('x-consensus-leader')); // 1 true
  server.close();
  await node.stop();
});
