import { connect } from 'node:http2';
import { createConnection } from 'node:net';
import { onTestFinished } from 'vitest';
import { etcdServer } from '../src/index.ts';
import { startCluster } from './cluster.ts';

/** The only member of a new cluster, until the test ends. */
export async function loneMember() {
  const { members, stop } = await startCluster(1);
  onTestFinished(stop);
  await members[0].client.get('started');
  return members[0];
}

/** A second server of a member, until the test ends. */
export async function another({ node, url }, options = {}) {
  const server = etcdServer(node, { port: 0, advertiseUrl: url, ...options });
  await server.start();
  onTestFinished(() => server.stop());
  return server;
}

export function rawConnection(to: string) {
  const socket = createConnection(Number(new URL(to).port), '127.0.0.1').on('error', () => {});
  onTestFinished(() => socket.destroy());
  return socket;
}

export const rawPost = (path: string, body: string) =>
  `POST /v3/${path} HTTP/1.1\r\nHost: localhost\r\nContent-Length: ${body.length}\r\n\r\n${body}`;

/** A call whose requests stay open after the first. */
export function grpc(session, path: string, message: number[] = []) {
  const stream = session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc' });
  stream.on('error', () => {}).write(Buffer.of(0, 0, 0, 0, message.length, ...message));
  return stream;
}

export const sessionOf = (to: string) => {
  const session = connect(to).on('error', () => {});
  onTestFinished(() => session.destroy());
  return session;
};

export const preface = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');

/** A frame of HTTP/2 with a payload of fewer than 256 bytes. */
export const frame = (type: number, flags: number, id: number, payload: Iterable<number> = []) => {
  const bytes = [...payload];
  return Buffer.of(0, 0, bytes.length, type, flags, 0, 0, id >> 8, id & 255, ...bytes);
};

/** A string of HPACK. */
export const literal = (text: string) => [text.length, ...Buffer.from(text)];
