import { once } from 'node:events';
import { type IncomingMessage, request, type Server } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { portOf } from './cluster.js';

export interface Listening {
  readonly port: number;
  readonly url: string;
  close(): Promise<unknown>;
}

export async function listen(server: Server): Promise<Listening> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const port = portOf(server.address());
  const close = () =>
    new Promise((closed) => {
      server.close(closed);
      server.closeAllConnections?.();
    });
  return { port, url: `http://127.0.0.1:${port}`, close };
}

export interface Sent {
  readonly method?: string;
  readonly path?: string;
  readonly headers?: Record<string, string>;
  readonly body?: string | Buffer;
}

/** Sends a request, by default a POST, and waits for the response's headers. Unlike `fetch`, it adds no header and can name any Host. */
export async function open({ port }: Listening, { body, ...options }: Sent = {}): Promise<IncomingMessage> {
  const sent = request({ host: '127.0.0.1', port, method: 'POST', agent: false, ...options });
  return (await once(sent.end(body), 'response'))[0];
}

/** Like `open`, and reads the body. */
export async function exchange(server: Listening, sent?: Sent) {
  const response = await open(server, sent);
  const { statusCode: status, headers } = response;
  const bytes = await buffer(response);
  const isCompressed = headers['content-encoding'] === 'gzip' && bytes.length > 0;
  return { status, headers, text: String(isCompressed ? gunzipSync(bytes) : bytes) };
}

/** All that the routing rules read of a node. */
export function nodeIn(role: 'leader' | 'follower') {
  const isLeader = role === 'leader';
  return { nodeId: isLeader ? 'a' : 'b', isLeader, leader: 'a', clusterInfo: () => ({ nodes: [{ id: 'a' }] }) };
}
