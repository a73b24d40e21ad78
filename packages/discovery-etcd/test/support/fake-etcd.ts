import { createServer, type Http2Session, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';

/** Responds to a range request. Other requests get no response. */
export type Answer = (stream: ServerHttp2Stream) => void;

/** A field of a protobuf message that holds bytes; up to 127 of them. */
function field(number: number, content: Uint8Array): Buffer {
  return Buffer.concat([Buffer.from([(number << 3) | 2, content.length]), content]);
}

/** Sends bytes as the message of a successful call. */
export function message(bytes: Uint8Array): Answer {
  return (stream) => {
    const length = Buffer.alloc(5);
    length.writeUInt32BE(bytes.length, 1);
    stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
    stream.once('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }));
    stream.end(Buffer.concat([length, bytes]));
  };
}

const revision = Buffer.from([3 << 3, 5]);
const value = Buffer.from(JSON.stringify({ id: 'a', address: '127.0.0.1', port: 7_000 }));

/** The node `a`, at revision 5. */
export const sense = message(
  Buffer.concat([
    field(1, revision),
    field(2, Buffer.concat([field(1, Buffer.from('/raft/default/a')), field(5, value)])),
  ]),
);

/** A gRPC server with scripted responses. */
export async function fakeEtcd(answer: Answer) {
  const server = createServer();
  const sessions = new Set<Http2Session>();
  const fake = {
    answer,
    url: '',
    async stop(): Promise<void> {
      for (const session of sessions) session.destroy();
      await new Promise((resolve) => server.close(resolve));
    },
  };
  server.on('session', (session) => sessions.add(session));
  server.on('stream', (stream, headers) => {
    stream.on('error', () => {});
    if (headers[':path'] === '/etcdserverpb.KV/Range') fake.answer(stream);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  fake.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return fake;
}
