import { ClientServer } from '@raft/client-server';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';

const node = new RaftNode({
  nodeId: 'a',
  peers: [{ id: 'a', address: 'memory', port: 1 }],
  stateMachine: new KvStateMachine(),
  storage: memoryStorage(),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
});
await node.start();
await new KvClient(node).set('greeting', 'hello');

// This carrier has no client at its other end: it prints the answer to one query.
const server = new ClientServer(node);
await new Promise<void>((resolve) => {
  const connection = server.accept({
    send(frame, sent) {
      sent();
      for (const [type, , , , answer] of JSON.parse(frame)) {
        if (type !== 'result') continue;
        console.log(answer[0].value); // hello
        connection.ended();
        resolve();
      }
    },
    pause() {},
    resume() {},
    close() {},
    terminate() {},
  });
  connection.receive(JSON.stringify([['read', 1, 5_000, [{ type: 'get', key: 'greeting' }], {}]]));
});
await node.stop();
