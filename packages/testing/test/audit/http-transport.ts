import { once } from 'node:events';
import { Agent, createServer, request } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { deserialize, serialize } from 'node:v8';
import { laneOf } from '@raft/base/helpers';
import type { PeerAddress, Transport, TransportContext } from '@raft/core';

/** One request for each message, with `attempts` tries. It has just what the tests of lost connections need. */
export function httpTransport(port: number, attempts: number): Transport {
  const peers = new Map<string, PeerAddress>();
  const queues = new Map<string, Promise<void>>();
  const agent = new Agent({ keepAlive: true });
  let context: TransportContext | undefined;
  const server = createServer(async (incoming, response) => {
    const body = await buffer(incoming).catch(() => undefined);
    if (body !== undefined) context?.onMessage(...deserialize(body));
    response.end();
  });

  async function post(peer: PeerAddress, body: Buffer): Promise<void> {
    for (let attempt = 0; attempt < attempts && context !== undefined; attempt++) {
      const options = { host: peer.address, port: peer.port, method: 'POST', agent, signal: AbortSignal.timeout(500) };
      try {
        const [response] = await once(
          request(options)
            .on('error', () => {})
            .end(body),
          'response',
        );
        await buffer(response);
        return;
      } catch (error) {
        context?.onUnreachable(peer.id, String(error));
      }
    }
  }

  return {
    async start(given) {
      context = given;
      await once(server.listen(port, '127.0.0.1'), 'listening');
    },
    async stop() {
      context = undefined;
      agent.destroy();
      server.close().closeAllConnections();
    },
    send(to, message) {
      const { nodeId: id, incarnation } = context.identity;
      const body = serialize([{ id, incarnation }, message]);
      const queue = `${to} ${laneOf(message)}`;
      queues.set(
        queue,
        Promise.resolve(queues.get(queue)).then(() => post(peers.get(to), body)),
      );
    },
    addPeer: (peer) => void peers.set(peer.id, peer),
    removePeer: (id) => void peers.delete(id),
    address: () => ({ address: '127.0.0.1', port: server.address().port }),
  };
}
