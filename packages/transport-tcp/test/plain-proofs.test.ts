import { randomBytes } from 'node:crypto';
import { heartbeat, TestNode } from '@raft/testing/internal';
import { encodeHandshakeReply } from '@raft/wire/internal';
import { FrameKind, MessageTransport, resolveOptions } from '@raft/wire/transport';
import { describe, expect, it, vi } from 'vitest';
import { proofOf } from '../../wire/src/handshake/proof.js';
import { startListener, startNode } from './support/bench.js';
import { RawSocket, reply } from './support/raw-socket.js';

const secret = 'known to every node of the test';
const steps = /runs a release before 0\.14\.0.*stop all members/;

describe('a member that has the secret, but is too old to encrypt with it', () => {
  it.each([false, true])('is told the steps when it dials, with allowUnauthenticated %s', async (allow) => {
    const { node, logger } = await startNode({ clusterSecret: secret, allowUnauthenticated: allow });
    const raw = await RawSocket.greet(node.transport.address(), { nonce: randomBytes(32) });
    expect((await raw.answer()).refusal).toEqual({ reason: 'version', message: expect.stringMatching(steps) });
    await expect.poll(() => logger.at('warn').join()).toMatch(steps);
    expect(raw.frames).toHaveLength(1);
  });

  it.each([
    ['its release', {}, steps, /stop all members and clients, upgrade them/],
    ['that TLS is blocked, if it claims to be new', { release: 14 }, /only plain connections reach it/, undefined],
  ])('gets neither a proof nor a message, and the dialler reports %s', async (_, change, reason, nextStep) => {
    const { node } = await startNode({ clusterSecret: secret });
    const listener = await startListener();
    node.transport.addPeer({ id: 'raw', ...listener.address });
    listener.hangUpOn(1);
    node.transport.send('raw', heartbeat(1));
    const raw = await listener.connection(0);
    const [first] = await raw.hears(1);
    listener.hangUpOn(1);
    const answer = encodeHandshakeReply({ ...reply, ...change, nonce: randomBytes(32) });
    raw.say(FrameKind.handshakeReply, answer);
    raw.say(FrameKind.proof, proofOf(secret, 'acceptor', first.payload, answer));
    expect((await node.losesContact('raw')).reason).toMatch(reason);
    // Without a problem, why() would advise a disaster recovery.
    if (nextStep) expect(node.transport.stats().peers[0].addressProblem?.nextStep).toMatch(nextStep);
    expect(raw.frames).toHaveLength(1);
  });
});

it('a carrier that cannot encrypt does not start with a secret', async () => {
  const listen = vi.fn();
  const settings = resolveOptions('own', { host: '127.0.0.1', clusterSecret: secret });
  const transport = new MessageTransport(settings, () => ({ headerBytes: 0, listen }));
  const node = new TestNode({ clusterId: 'c', nodeId: 'a', incarnation: 'a' }, transport);
  const refusal = { code: 'RAFT_INVALID_CONFIG', message: expect.stringContaining('encryptsWithKey') };
  await expect(node.start()).rejects.toMatchObject(refusal);
  expect(listen).not.toHaveBeenCalled();
});
