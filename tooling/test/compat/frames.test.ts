import { decodeMessage, encodeMessage } from '@raft/wire';
import { decodeHandshakeReply, decompressMessage, supportedVersions } from '@raft/wire/internal';
import { decodeHandshake, FrameKind } from '@raft/wire/transport';
import { describe, expect, test } from 'vitest';
import { Checksums } from '../../../packages/transport-grpc/src/checksums.js';
import { FrameReader as GrpcReader } from '../../../packages/transport-grpc/src/frame.js';
import { FrameReader as TcpReader } from '../../../packages/transport-tcp/src/frame-reader.js';
import { loaderOf } from '../../compat/checkout.mjs';
import { base64, type GoldenFrame, plain } from '../../compat/frames.mjs';
import { writeGrpcElements } from '../../compat/grpc-elements.mjs';
import { readPinned, releasesWith } from '../../compat/releases.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

const maxPayloadBytes = 65_536;
const bytes = (text: string): Buffer => Buffer.from(text, 'base64');
const readers = {
  tcp: () => new TcpReader(maxPayloadBytes),
  grpc: () => Object.assign(new GrpcReader(new Checksums()), { maxPayloadBytes }),
};

describe.each(releasesWith('frames.json'))('the frames of release %s', (release) => {
  const frames = readPinned(release, 'frames.json') as GoldenFrame[];

  test.each(['tcp', 'grpc'] as const)(
    'are read from one %s stream, and framed the same way today',
    async (transport) => {
      const { sealFrame, headerBytes } = await loaderOf(root, 'src')(`transport-${transport}/frame`);
      const reader = readers[transport]();
      reader.push(Buffer.concat(frames.map((frame) => bytes(frame[transport]))));
      for (const { kind, deflated, payload, [transport]: framed } of frames) {
        expect(reader.next()).toMatchObject({ kind: FrameKind[kind], deflated, payload: bytes(payload) });
        const frame = Buffer.concat([Buffer.alloc(headerBytes), bytes(payload)]);
        sealFrame(frame, FrameKind[kind], deflated);
        expect(base64(frame)).toBe(framed);
      }
      expect(reader.next()).toBeUndefined();
    },
  );

  test.each(frames.filter(({ kind }) => kind === 'message'))(
    'decode to the same message, which encodes to the same bytes: $name',
    async ({ payload, deflated, value }) => {
      const encoded = deflated ? await decompressMessage(bytes(payload), maxPayloadBytes) : bytes(payload);
      const message = decodeMessage(encoded);
      expect(plain(message)).toMatchObject(value as object);
      expect(base64(encodeMessage(message!))).toBe(base64(encoded));
    },
  );

  test('decode to the same handshakes, with a protocol version that is still supported', () => {
    for (const { payload, value } of frames.filter(({ kind }) => kind === 'handshake')) {
      const handshake = decodeHandshake(bytes(payload));
      expect(plain(handshake)).toMatchObject(value as object);
      expect(supportedVersions.min).toBeLessThanOrEqual(handshake.versions.max);
    }
    for (const { payload, value } of frames.filter(({ kind }) => kind === 'handshakeReply')) {
      expect(plain(decodeHandshakeReply(bytes(payload)))).toMatchObject(value as object);
    }
  });
});

test.each(releasesWith('grpc-elements.json'))('the checksums of gRPC are those of release %s', async (release) => {
  const elements = readPinned(release, 'grpc-elements.json') as string[];
  const frames = readPinned(release, 'frames.json') as GoldenFrame[];
  expect(await writeGrpcElements(loaderOf(root, 'src'), frames)).toEqual(elements);
  const checksums = new Checksums();
  for (const element of elements) expect(checksums.verify(bytes(element))).toBe(true);
  expect(checksums.verify(bytes(elements[1]))).toBe(false);
});
