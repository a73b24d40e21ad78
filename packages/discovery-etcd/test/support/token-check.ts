import { once } from 'node:events';
import { connect, createServer, type OutgoingHttpHeaders } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';

const hasExpired = (jwt: unknown): boolean =>
  1_000 * JSON.parse(Buffer.from(String(jwt).split('.')[1]!, 'base64url').toString()).exp <= Date.now();

/**
 * A proxy that makes an older etcd act as those since 3.4.42, 3.5.28 and 3.6.9 do: a renewal of a lease fails if the JWT
 * of its stream has expired.
 */
export async function checkingTokensOfRenewals(etcdUrl: string) {
  const etcd = connect(etcdUrl).on('error', () => {});
  const proxy = { url: '', rejections: 0 };
  const server = createServer().on('stream', (stream, headers) => {
    // A read that was in flight when its client stopped can arrive after the test has ended.
    if (etcd.closed || etcd.destroyed) return void stream.on('error', () => {}).destroy();
    const upstream = etcd.request(headers).on('error', () => {});
    let trailers: OutgoingHttpHeaders = {};
    const respond = (fields: OutgoingHttpHeaders): void => {
      if (stream.destroyed || stream.headersSent) return;
      stream.respond(fields, 'grpc-status' in fields ? { endStream: true } : { waitForTrailers: true });
    };
    upstream.on('response', respond).on('trailers', (sent) => (trailers = sent));
    upstream.pipe(stream);
    stream.on('error', () => {}).on('wantTrailers', () => stream.sendTrailers(trailers));
    stream.on('end', () => upstream.end()).on('close', () => upstream.close());
    stream.on('data', (bytes) => {
      if (headers[':path'] !== '/etcdserverpb.Lease/LeaseKeepAlive' || !hasExpired(headers.token)) {
        upstream.write(bytes);
        return;
      }
      proxy.rejections++;
      trailers = { 'grpc-status': '16', 'grpc-message': 'etcdserver: invalid auth token' };
      upstream.unpipe(stream);
      respond({ ':status': 200, 'content-type': 'application/grpc' });
      stream.end();
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    etcd.destroy();
    server.close();
  });
  proxy.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return proxy;
}
