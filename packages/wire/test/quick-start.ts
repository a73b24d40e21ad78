import { memoryStorage, RaftNode, type Transport, type TransportContext } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { decodeMessage, encodeMessage } from '@raft/wire';

const listening = new Map<string, TransportContext>();

/** Passes messages between the nodes of this process, as the bytes that a socket would carry. */
function byteTransport(id: string, port: number): Transport {
  return {
    start: async (context) => void listening.set(id, context),
    stop: async () => void listening.delete(id),
    address: () => ({ address: 'memory', port }),
    addPeer() {},
    removePeer() {},
    send(to, message) {
      const bytes = encodeMessage(message);
      setImmediate(() => {
        const [sender, receiver] = [listening.get(id), listening.get(to)];
        if (!sender || !receiver) return sender?.onUnreachable(to, 'not listening');
        const received = decodeMessage(bytes); // undefined: a message type of a newer version
        if (received) receiver.onMessage({ id, incarnation: sender.identity.incarnation }, received);
      });
    },
  };
}

const peers = [1, 2, 3].map((port) => ({ id: `node-${port}`, address: 'memory', port }));
const nodes = peers.map(({ id, port }) => {
  const transport = byteTransport(id, port);
  return new RaftNode({ nodeId: id, peers, stateMachine: new KvStateMachine(), storage: memoryStorage(), transport });
});
await Promise.all(nodes.map((node) => node.start()));

await new KvClient<string>(nodes[0]!).set('greeting', 'hello');
console.log((await new KvClient<string>(nodes[2]!).get('greeting'))?.value); // hello
await Promise.all(nodes.map((node) => node.stop()));
