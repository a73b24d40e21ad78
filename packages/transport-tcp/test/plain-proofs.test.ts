import { randomBytes } from 'node:crypto';
import { heartbeat, TestNode } from '@raft/testing/internal';
import { encodeMessage } from '@raft/wire';
import { encodeHandshake, encodeHandshakeReply } from '@raft/wire/internal';
import { FrameKind, MessageTransport, resolveOptions } from '@raft/wire/transport';
import { describe, expect, it, vi } from 'vitest';
import { proofOf } from '../../wire/src/handshake/proof.js';
import { startListener, startNode } from './support/bench.js';
import { hello, RawSocket, reply } from './support/raw-socket.js';

const [before, after] = ['the secret before the change', 'the secret after the change'];
const changing = { clusterSecret: after, previousClusterSecrets: [before] };

/** Dials `node`, and sends a heartbeat. Returns whether the node has proved `secret`. */
async function dialAsOld(node, secret) {
  const change = { nonce: randomBytes(32) };
  const raw = await RawSocket.greet(node.transport.address(), change);
  const [answer, proof] = await raw.hears(2);
  const transcript = [encodeHandshake({ ...hello, ...change }), answer.payload];
  raw.say(FrameKind.proof, proofOf(secret, 'dialler', ...transcript));
  raw.say(FrameKind.message, encodeMessage(heartbeat(1)));
  return proof.payload.equals(proofOf(secret, 'acceptor', ...transcript));
}

/** Lets `node` dial, hangs up on TLS, and returns the kind of the frame that follows the plain handshake. */
async function acceptAsOld(node, secret, keys) {
  const listener = await startListener();
  node.transport.addPeer({ id: 'raw', ...listener.address });
  listener.hangUpOn(keys);
  node.transport.send('raw', heartbeat(1));
  const raw = await listener.connection(0);
  const [first] = await raw.hears(1);
  const answer = encodeHandshakeReply({ ...reply, nonce: randomBytes(32) });
  raw.say(FrameKind.handshakeReply, answer);
  raw.say(FrameKind.proof, proofOf(secret, 'acceptor', first.payload, answer));
  const [, proof, message] = await raw.hears(3);
  expect(proof.payload).toEqual(proofOf(secret, 'dialler', first.payload, answer));
  return message.kind;
}

describe('a member that proves the secret but cannot encrypt', () => {
  it('is connected in both directions', async () => {
    const { node } = await startNode({ clusterSecret: after });
    expect(await dialAsOld(node, after)).toBe(true);
    await node.receives(1);
    expect(await acceptAsOld(node, after, 1)).toBe(FrameKind.message);
  });

  it('may have the previous secret', async () => {
    const { node } = await startNode(changing);
    expect(await dialAsOld(node, before)).toBe(true);
    await node.receives(1);
    expect(await acceptAsOld(node, before, 2)).toBe(FrameKind.message);
  });

  it('may have a line end in its secret', async () => {
    const { node } = await startNode({ clusterSecret: `${after}\n` });
    expect(await acceptAsOld(node, `${after}\n`, 1)).toBe(FrameKind.message);
  });

  it('may have the new secret, once it has been dialled', async () => {
    const { node } = await startNode(changing);
    await acceptAsOld(node, after, 2);
    expect(await dialAsOld(node, after)).toBe(true);
  });

  it('is rejected with another secret, also if peers without one are allowed', async () => {
    const { node, logger } = await startNode({ clusterSecret: after, allowUnauthenticated: true });
    await dialAsOld(node, before);
    await expect.poll(() => logger.at('warn').join()).toContain('a different cluster secret');
    expect(node.received).toEqual([]);
  });
});

it('a carrier that cannot encrypt does not start with a secret', async () => {
  const listen = vi.fn();
  const settings = resolveOptions('own', { host: '127.0.0.1', clusterSecret: after });
  const transport = new MessageTransport(settings, () => ({ headerBytes: 0, listen }));
  const node = new TestNode({ clusterId: 'c', nodeId: 'a', incarnation: 'a' }, transport);
  const refusal = { code: 'RAFT_INVALID_CONFIG', message: expect.stringContaining('encryptsWithKey') };
  await expect(node.start()).rejects.toMatchObject(refusal);
  expect(listen).not.toHaveBeenCalled();
});
