import { once } from 'node:events';
import { connect, createServer, type Http2Stream, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { PassThrough } from 'node:stream';
import { compressionAlgorithms } from '@grpc/grpc-js';
import { resolveOptions } from '@raft/wire/transport';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { holdTimeouts } from '../../../tooling/vitest/timeouts.ts';
import { dialStream } from '../src/client.js';
import { MessageStream } from '../src/message-stream.js';
import { caller, ForeignClient } from './support/foreign-client.js';
import { startNode } from './support/start-node.js';

function prefix(length: number, flag = 0): Buffer {
  const bytes = Buffer.alloc(5, flag);
  bytes.writeUInt32BE(length, 1);
  return bytes;
}

describe('messages on a stream', () => {
  function open(maxBytes: number) {
    const stream = new PassThrough();
    const received: Buffer[] = [];
    const onInvalid = vi.fn();
    const messages = new MessageStream(stream as object as Http2Stream, maxBytes, onInvalid);
    messages.on('data', (message) => received.push(message));
    return { stream, messages, received, onInvalid };
  }

  it.each([1, 2, 4, 5, 7, 64, 1_000])('arrive whole in chunks of %i bytes', (size) => {
    const { stream, received } = open(100);
    const sent = [0, 3, 100, 0, 1].map((length) => Buffer.alloc(length, length));
    const bytes = Buffer.concat(sent.flatMap((message) => [prefix(message.length), message]));
    for (let at = 0; at < bytes.length; at += size) stream.emit('data', bytes.subarray(at, at + size));
    expect(received).toEqual(sent);
  });

  it('are read as they were written, small or large', async () => {
    const { messages, received } = open(100_000);
    const sent = [10, 100_000, 20].map((length) => Buffer.alloc(length, 'in order'));
    const write = (message: Buffer) =>
      new Promise<void>((resolve) =>
        messages.write([message.subarray(0, 5), message.subarray(5)], message.length, resolve),
      );
    await Promise.all(sent.map(write));
    await expect.poll(() => received.length).toBe(3);
    expect(Buffer.concat(received).equals(Buffer.concat(sent))).toBe(true);
    expect(received.map(({ length }) => length)).toEqual([10, 100_000, 20]);
  });

  it.each([
    ['has 101 bytes', prefix(101)],
    ['is compressed', prefix(1, 1)],
  ])('end at one that %s', (problem, invalid) => {
    const { stream, received, onInvalid } = open(100);
    stream.emit('data', Buffer.concat([prefix(0), invalid]));
    stream.emit('data', prefix(0));
    expect(received).toHaveLength(1);
    expect(onInvalid.mock.calls).toMatchObject([[{ message: expect.stringContaining(problem) }]]);
  });
});

describe('the server', () => {
  it('accepts a stream with compressed messages', async () => {
    const node = await startNode();
    const options = { 'grpc.default_compression_algorithm': compressionAlgorithms.gzip };
    const client = new ForeignClient(node.transport.address(), undefined, options);
    onTestFinished(() => client.close());
    const stream = client.connect().on('error', () => {});
    stream.write({ handshake: caller });
    expect(await once(stream, 'data')).toMatchObject([{ handshake_reply: { node_id: 'node' } }]);
    stream.cancel();
  });

  it('ends a stream with the status OK when its client has', async () => {
    const client = new ForeignClient((await startNode()).transport.address());
    onTestFinished(() => client.close());
    const stream = client.connect();
    stream.write({ handshake: caller });
    await once(stream, 'data');
    stream.end();
    expect(await once(stream, 'status')).toMatchObject([{ code: 0 }]);
  });

  it('says why it rejects a message that is too large', async () => {
    const session = connect(`http://127.0.0.1:${(await startNode()).transport.address().port}`).on('error', () => {});
    onTestFinished(() => session.destroy());
    const headers = {
      ':method': 'POST',
      ':path': '/raft.v1.RaftTransport/Connect',
      'content-type': 'application/grpc',
    };
    const stream = session.request(headers).on('error', () => {});
    stream.resume().write(prefix(2 ** 30));
    const [trailers] = await once(stream, 'trailers');
    expect(decodeURI(trailers['grpc-message'])).toContain('has 1073741824 bytes, more than');
  });

  it('does not take a connection with an open stream for idle', async () => {
    holdTimeouts();
    const connectionTimeoutMs = 500;
    const { transport } = await startNode({ connectionTimeoutMs });
    const client = new ForeignClient(transport.address());
    onTestFinished(() => client.close());
    const stream = client.connect().on('error', () => {});
    stream.write({ handshake: caller });
    await once(stream, 'data');
    // Another connection, opened later and without a stream, shows when the time has passed.
    const idle = connect(`http://127.0.0.1:${transport.address().port}`).on('error', () => {});
    await once(idle, 'remoteSettings');
    vi.advanceTimersByTime(connectionTimeoutMs);
    await new Promise((resolve) => idle.once('close', resolve));
    expect(client.isConnected).toBe(true);
    stream.cancel();
  });
});

describe('the dialler reports', () => {
  const grpc = { ':status': 200, 'content-type': 'application/grpc' };

  it.each([
    ['not gRPC (HTTP status 503)', { ':status': 503 }],
    ['gRPC status 14: no healthy upstream', { ...grpc, 'grpc-status': 14, 'grpc-message': 'no%20healthy%20upstream' }],
    ['the connection was closed', grpc],
  ])('%s', async (reason, headers) => {
    const server = createServer().on('stream', (stream: ServerHttp2Stream) => {
      stream.on('error', () => {}).respond(headers, { endStream: true });
    });
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const peer = { id: 'proxy', address: '127.0.0.1', port: (server.address() as AddressInfo).port };
    const onClosed = vi.fn();
    await dialStream(peer, resolveOptions('gRPC', { host: '127.0.0.1' }), {
      onOpen: () => {},
      onFrame: () => {},
      onClosed,
    }).ended;
    expect(onClosed.mock.calls).toMatchObject([[{ message: expect.stringContaining(reason) }]]);
  });
});
