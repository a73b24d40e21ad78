import { EventEmitter, once } from 'node:events';

import { crc32 } from 'node:zlib';
import { Client, credentials } from '@grpc/grpc-js';
import { EntryBlock, EntryType } from '@raft/core';
import { decodeMessage, encodeMessage } from '@raft/wire';
import { encodeHandshake, frameOf } from '@raft/wire/internal';
import { FrameKind } from '@raft/wire/transport';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Checksums } from '../src/checksums.js';
import { headerBytes, sealFrame } from '../src/frame.js';
import { MessageStream } from '../src/message-stream.js';
import { raftTransport } from '../src/service.js';
import { StreamConnection } from '../src/stream-connection.js';
import { startNode } from './support/start-node.js';

const framed = (kind, payload = Buffer.of()) => frameOf({ headerBytes, seal: sealFrame }, kind, payload);
const write = (data) => ({ type: 'proposeRequest', term: 1, id: 1, commands: [{ data, trace: '', session: false }] });
const message = (text) => framed(FrameKind.message, encodeMessage(write(Buffer.from(text))));
const hello = framed(
  FrameKind.handshake,
  encodeHandshake({
    versions: { min: 1, max: 1 },
    features: [],
    clusterId: 'test',
    nodeId: 'a',
    targetId: 'node',
    incarnation: 'i',
    session: 's',
    address: '',
    port: 1,
    lane: 'log',
    channel: '',
    limits: { maxMessageBytes: 0, maxCommandBytes: 0 },
    nonce: Buffer.of(),
  }),
);
const reply = framed(FrameKind.handshakeReply, Buffer.from('a reply'));

/** One side of a stream, with what it writes to HTTP/2 and the frames that it delivers. */
function side() {
  const seen = { chunks: [], frames: [], error: undefined };
  const http2 = Object.assign(new EventEmitter(), { writable: true, cork() {}, uncork() {} });
  http2.write = (chunk, done) => {
    seen.chunks.push(chunk);
    done?.();
  };
  const onClosed = (error) => {
    seen.error = error;
  };
  const connection = new StreamConnection(new MessageStream(http2, 2 ** 20, onClosed), { destroy() {} });
  connection.maxPayloadBytes = 2 ** 20;
  connection.report({ onFrame: ({ kind, payload }) => seen.frames.push(framed(kind, payload)), onClosed });
  return Object.assign(seen, {
    receive: (bytes) => http2.emit('data', bytes),
    /** Returns the element, with its gRPC prefix. */
    send(...frames) {
      const from = seen.chunks.length;
      for (const frame of frames) connection.write(frame);
      connection.flush();
      return Buffer.concat(seen.chunks.slice(from));
    },
  });
}

function connected() {
  const dialler = side();
  const acceptor = side();
  acceptor.receive(dialler.send(hello));
  dialler.receive(acceptor.send(reply));
  return { dialler, acceptor };
}

function* flipsOf(bytes) {
  for (let bit = 0; bit < 8 * bytes.length; bit++) {
    const copy = Buffer.from(bytes);
    copy[bit >> 3] ^= 1 << (bit & 7);
    yield copy;
  }
}

describe('with any one bit flipped', () => {
  const writes = [message('pay 100'), message('pay 200')];
  // It completes an element whose length has grown.
  const later = message('x'.repeat(300));

  it('in an element or its prefix, neither its messages nor later ones are delivered', () => {
    const { dialler, acceptor: intact } = connected();
    const element = dialler.send(...writes);
    const next = dialler.send(later);
    intact.receive(Buffer.concat([element, next]));
    expect(intact.frames).toEqual([hello, ...writes, later]);
    for (const flipped of flipsOf(element)) {
      const { acceptor } = connected();
      acceptor.receive(Buffer.concat([flipped, next]));
      expect(acceptor.frames).toHaveLength(1);
      // It still waits for the rest of a longer element, until its peer misses a pong.
      if (flipped.readUInt32BE(1) < element.length + next.length - 5) expect(acceptor.error).toBeDefined();
    }
  });

  it('in the handshake, no message is delivered', () => {
    for (const flipped of flipsOf(side().send(hello))) {
      const dialler = side();
      const acceptor = side();
      dialler.send(hello);
      acceptor.receive(flipped);
      dialler.receive(acceptor.send(reply));
      acceptor.receive(dialler.send(later));
      // With another tag, the element is read as unchecked. An acceptor rejects whatever does not begin with a handshake.
      if (acceptor.frames[0]?.[0] === hello[0]) expect(acceptor.frames).toEqual([hello]);
      expect(acceptor.frames).not.toContainEqual(later);
    }
  });

  it('in the reply, no message is delivered', () => {
    for (const flipped of flipsOf(side().send(reply))) {
      const dialler = side();
      const acceptor = side();
      acceptor.receive(dialler.send(hello));
      dialler.receive(flipped);
      if (dialler.frames.length > 0) acceptor.receive(dialler.send(later));
      expect(acceptor.frames).toHaveLength(1);
    }
  });
});

describe('entry blocks', () => {
  const blockAt = (index) =>
    EntryBlock.encode(index, 1, { clusterTime: 1, wallTime: 1 }, [
      { type: EntryType.normal, data: Buffer.from('pay 100') },
    ]);
  const blocks = [blockAt(2), blockAt(3)];
  const request = { type: 'appendRequest', term: 1, prevIndex: 1, prevTerm: 1, commit: 1, round: 1, blocks };
  const append = framed(FrameKind.message, encodeMessage(request));

  it('are left to their own checksums, and each flipped bit of their message is detected by one of the two', () => {
    let passed = 0;
    for (const flipped of flipsOf(connected().dialler.send(append))) {
      const { acceptor } = connected();
      acceptor.receive(flipped);
      for (const frame of acceptor.frames.slice(1)) {
        passed++;
        expect(() => decodeMessage(frame.subarray(headerBytes))).toThrow('malformed');
      }
    }
    expect(passed).toBe(8 * (blocks[0].byteLength + blocks[1].byteLength));
  });

  it('arrive alone, and in an element with other messages', () => {
    const { dialler, acceptor } = connected();
    acceptor.receive(dialler.send(append));
    acceptor.receive(dialler.send(append, append));
    expect(acceptor.frames).toEqual([hello, append, append, append]);
  });
});

it('a lost element closes the connection', () => {
  const { dialler, acceptor } = connected();
  dialler.send(message('lost'));
  acceptor.receive(dialler.send(message('next')));
  expect(acceptor).toMatchObject({
    frames: [hello],
    error: { message: 'a frame is malformed: its checksum is wrong' },
  });
});

it('an element has the checksum that the protocol describes', () => {
  const element = connected().dialler.send(message('a')).subarray(5);
  expect([element[0], element.readUInt32LE(1)]).toEqual([0x4d, crc32(Buffer.concat([hello, message('a')]))]);
});

it('a large frame is not copied', () => {
  const { dialler } = connected();
  const large = message('x'.repeat(100_000));
  dialler.send(large);
  expect(dialler.chunks.at(-1)).toBe(large);
});

it('a peer that sends no checksum gets only the first, so the largest message still fits its limit', () => {
  const dialler = side();
  dialler.send(hello);
  for (const _ of [1, 2]) dialler.receive(Buffer.concat([Buffer.of(0, 0, 0, 0, reply.length), reply]));
  expect(dialler.frames).toEqual([reply, reply]);
  expect(dialler.send(message('a')).subarray(5)).toEqual(message('a'));
});

// A call with a deadline is served by grpc-js.
it.each([{}, { deadline: Date.now() + 3_600_000 }])(
  'the largest message passes with a checksum: %o',
  async (options) => {
    const maxMessageBytes = 65_536;
    const node = await startNode({ maxMessageBytes });
    const client = new Client(`127.0.0.1:${node.transport.address().port}`, credentials.createInsecure());
    onTestFinished(() => client.close());
    const { path, requestSerialize: raw } = raftTransport.connect;
    const stream = client.makeBidiStreamRequest(path, raw, raw, options).on('error', () => {});
    const checksums = new Checksums();
    stream.write(Buffer.concat(checksums.seal([hello])));
    expect(checksums.verify((await once(stream, 'data'))[0])).toBe(true);
    const overhead = encodeMessage(write(Buffer.alloc(60_000))).length - 60_000;
    const element = Buffer.concat(checksums.seal([message('x'.repeat(maxMessageBytes - overhead))]));
    expect(element).toHaveLength(maxMessageBytes + 11);
    stream.write(element);
    expect(await node.receives(1)).toMatchObject([{ message: { type: 'proposeRequest' } }]);
    stream.cancel();
  },
);
