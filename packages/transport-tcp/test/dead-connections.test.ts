import type { Lane } from '@raft/base/helpers';
import type { Message } from '@raft/core';
import { heartbeat, sampleMessages, snapshotChunk } from '@raft/testing/internal';
import { encodeMessage } from '@raft/wire';
import { FrameKind } from '@raft/wire/transport';
import { describe, expect, it } from 'vitest';
import { roundTrip, startListener, startNode } from './support/bench.js';
import { ManualClock } from './support/manual-clock.js';
import { RawSocket } from './support/raw-socket.js';

const messageIn: Record<Lane, Message> = {
  control: heartbeat(1),
  log: sampleMessages.appendResponse,
  snapshot: snapshotChunk(1, 10),
};

/** A node with default timing whose peer `raw` is played by the test. */
async function bench() {
  const clock = new ManualClock();
  const listener = await startListener();
  const { node, logger } = await startNode({}, { clock, maxReconnectDelayMs: 250 });
  node.transport.addPeer({ id: 'raw', ...listener.address });
  const send = (message: Message) => node.transport.send('raw', message);
  let dialled = 0;
  /** The next connection that the node dials, once its handshake has arrived. */
  const next = async () => {
    const raw = await listener.connection(dialled++);
    await raw.hears(1);
    return raw;
  };
  const connect = async (lane: Lane) => {
    send(messageIn[lane]);
    const raw = await next();
    expect((await raw.accept()).lane).toBe(lane);
    await raw.hears(2);
    return raw;
  };
  const losses = () => node.reachability.filter(({ reachable }) => !reachable);
  return { clock, node, logger, listener, send, next, connect, losses };
}

it('a peer that restarts is a warning only when it has not listened for ten seconds', async () => {
  const { clock, node, logger, listener, send, connect } = await bench();
  const hasRefusal = (level) => () => {
    clock.advance(250);
    send(messageIn.control);
    return logger.at(level).some((line) => line.includes('ECONNREFUSED'));
  };
  (await connect('control')).socket.end();
  await node.losesContact('raw');
  await listener.close();
  await expect.poll(hasRefusal('debug'), { timeout: 30_000 }).toBe(true);
  expect(logger.at('info').join()).toContain('the peer closed the connection');
  expect(logger.at('warn')).toEqual([]);
  clock.advance(10_000);
  await expect.poll(hasRefusal('warn'), { timeout: 30_000 }).toBe(true);
});

describe('when the control connection was lost and a new one is up', () => {
  it('the connections of the other lanes are replaced without waiting for a pong', async () => {
    const { clock, node, next, connect } = await bench();
    const control = await connect('control');
    const log = await connect('log');
    clock.advance(1_000);
    control.destroy();
    await node.losesContact('raw');
    await connect('control');
    await log.isClosed();
    expect((await (await next()).accept()).lane).toBe('log');
  });

  it('an older hanging dial is repeated, and keeps its queued messages', async () => {
    const { clock, node, send, next, connect } = await bench();
    const control = await connect('control');
    send(messageIn.log);
    const hanging = await next();
    clock.advance(1_000);
    control.destroy();
    await node.losesContact('raw');
    await connect('control');
    await hanging.isClosed();
    const log = await next();
    await log.accept();
    expect((await log.hears(2))[1]?.payload).toStrictEqual(Buffer.from(encodeMessage(messageIn.log)));
  });
});

describe('a dial for votes and heartbeats that hangs', () => {
  async function twoDials() {
    const all = await bench();
    all.send(heartbeat(1));
    const first = await all.next();
    all.clock.advance(500);
    all.send(heartbeat(2));
    return { ...all, first, second: await all.next() };
  }

  it('is overtaken by a second one, which carries the messages that wait', async () => {
    const { first, second, losses } = await twoDials();
    await second.accept();
    await second.hears(3);
    await first.isClosed();
    expect(losses()).toStrictEqual([]);
  });

  it('is used if it is answered first, and switches to the second one without a loss', async () => {
    const { first, second, send, losses } = await twoDials();
    await first.accept();
    await first.hears(3);
    await second.accept();
    expect((await first.hears(4))[3]?.kind).toBe(FrameKind.ping);
    send(heartbeat(3));
    first.say(FrameKind.pong);
    await second.hears(2);
    expect(losses()).toStrictEqual([]);
  });

  it('leaves no timer when the transport stops', async () => {
    const { node, clock } = await twoDials();
    await node.stop();
    expect(clock.pending).toBe(0);
  });
});

describe('when the peer replaces a connection of its own', () => {
  it('the connections to it are pinged, and those that do not answer are dropped', async () => {
    const { clock, node, connect } = await bench();
    const control = await connect('control');
    const log = await connect('log');
    const snapshot = await connect('snapshot');
    for (let i = 0; i < 2; i++) await (await RawSocket.greet(node.transport.address())).answer();
    for (const raw of [control, log, snapshot]) expect((await raw.hears(3))[2]?.kind).toBe(FrameKind.ping);
    for (const raw of [control, snapshot]) raw.say(FrameKind.pong);
    await roundTrip(node);
    clock.advance(1_100);
    await log.isClosed();
    expect([control.closed, snapshot.closed]).toStrictEqual([false, false]);
  });

  it('nothing on the old one overtakes what came on the new one', async () => {
    const { node } = await bench();
    const old = await RawSocket.greet(node.transport.address());
    await old.answer();
    const current = await RawSocket.greet(node.transport.address());
    await current.answer();
    current.say(FrameKind.message, encodeMessage(heartbeat(2)));
    await node.receives(1);
    old.say(FrameKind.message, encodeMessage(heartbeat(1)));
    await old.isClosed();
    expect(node.received).toHaveLength(1);
  });
});

describe('a connection for entries or snapshots', () => {
  it('is dropped within two seconds of a message that no pong confirms', async () => {
    const { clock, node, send, connect } = await bench();
    const control = await connect('control');
    const log = await connect('log');
    send(messageIn.log);
    clock.advance(2_000);
    await log.isClosed();
    expect((await node.losesContact('raw')).reason).toMatch(/does not respond to pings/);
    expect(control.closed).toBe(false);
  });

  it('is found dead just as soon when the first message after a pause is large', async () => {
    const { clock, send, connect } = await bench();
    await connect('control');
    const snapshot = await connect('snapshot');
    clock.advance(20_000);
    send(snapshotChunk(2, 1_000_000));
    clock.advance(2_200);
    await snapshot.isClosed();
  });

  it('has more time for the pong when many bytes are ahead of the ping', async () => {
    const { clock, node, send, connect, losses } = await bench();
    await connect('control');
    const snapshot = await connect('snapshot');
    send(snapshotChunk(2, 100_000));
    await snapshot.hears(3);
    clock.advance(5_000);
    await snapshot.hears(4);
    snapshot.say(FrameKind.pong);
    await roundTrip(node);
    clock.advance(20_000);
    await roundTrip(node);
    expect(losses()).toStrictEqual([]);
  });
});

describe('a message that is dropped at every retry', () => {
  it.each([
    ['is too large', snapshotChunk(1, 5_000_000), /maxMessageBytes/],
    ['cannot be encoded', { ...heartbeat(1), term: -1 }, /could not be encoded/],
  ])('because it %s is logged after growing pauses, with a count', async (_, message, text) => {
    const { clock, logger, send } = await bench();
    for (let second = 0; second < 600; second++) {
      send(message);
      clock.advance(1_000);
    }
    const lines = logger.lines.filter(({ level }) => level === 'error');
    expect(lines).toHaveLength(6);
    expect(lines.at(-1)?.fields.suppressed).toBeGreaterThan(100);
    expect(lines[0]?.message).toMatch(text);
  });

  it('because the receiver rejects it is logged once there', async () => {
    const { node, logger } = await bench();
    for (let i = 0; i < 10; i++) {
      const raw = await RawSocket.greet(node.transport.address());
      await raw.answer();
      raw.say(FrameKind.message, Buffer.from('noise'));
      await raw.isClosed();
    }
    expect(logger.at('warn')).toHaveLength(1);
  });

  it('because the receiver hangs up fills no log of the sender', async () => {
    const { clock, node, logger, connect, losses } = await bench();
    for (let i = 1; i <= 20; i++) {
      (await connect('control')).destroy();
      await node.until(() => losses().length >= i, 'the loss');
      clock.advance(250);
    }
    expect(logger.at('warn').length + logger.at('info').length).toBeLessThan(10);
  });
});
