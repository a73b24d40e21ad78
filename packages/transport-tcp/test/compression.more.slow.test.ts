import { deflateSync } from 'node:zlib';
import { encodeMessage } from '@raft/wire';
import { FrameKind } from '@raft/wire/transport';
import { describe, expect, it } from 'vitest';
import type { TcpTransportOptions } from '../src/index.js';
import { frameOf, large } from './compression-setup.js';
import { startNode } from './support/bench.js';
import { RawSocket } from './support/raw-socket.js';

describe('compression', () => {
  it.each<[string, TcpTransportOptions, readonly string[]]>([
    ['by default', {}, ['deflate']],
    ['towards a peer that does not say that it can read it', { compression: { enabled: true } }, []],
    ['below the threshold', { compression: { enabled: true, thresholdBytes: 60_000 } }, ['deflate']],
  ])('is not used %s', async (_when, options, features) => {
    const { deflated, payload } = await frameOf(options, features);
    expect(deflated).toBe(false);
    expect(payload).toStrictEqual(encodeMessage(large));
  });

  it('a message that inflates beyond the limit is rejected', async () => {
    const { node, logger } = await startNode({ maxMessageBytes: 65_536 });
    const raw = await RawSocket.greet(node.transport.address());
    await raw.answer();
    const bomb = deflateSync(Buffer.alloc(32 * 1024 * 1024));
    expect(bomb.length).toBeLessThan(65_536);
    raw.say(FrameKind.message, bomb, true);
    await raw.isClosed();
    expect(node.received).toStrictEqual([]);
    expect(logger.at('warn')).toStrictEqual([expect.stringMatching(/a compressed message is malformed/)]);
  });
});
