import type { Message } from '@raft/core';
import { heartbeat, sampleMessages, type TestNode } from '@raft/testing/internal';
import { FrameKind } from '@raft/wire/transport';
import { describe, expect, it } from 'vitest';
import type { TcpTransportOptions } from '../src/index.js';
import { roundTrip, startListener, startNode } from './support/bench.js';
import { ManualClock } from './support/manual-clock.js';
import { type RawListener, RawSocket } from './support/raw-socket.js';

interface Bench {
  readonly clock: ManualClock;
  readonly node: TestNode;
  readonly listener: RawListener;
}

async function bench(options: TcpTransportOptions = {}): Promise<Bench> {
  const clock = new ManualClock();
  const listener = await startListener();
  const { node } = await startNode(options, { clock, maxReconnectDelayMs: 250 });
  node.transport.addPeer({ id: 'raw', ...listener.address });
  return { clock, node, listener };
}

/** The node has dialled `raw`, was accepted, and its first message has arrived. */
async function connected({ node, listener }: Bench, index = 0): Promise<RawSocket> {
  node.transport.send('raw', heartbeat(1));
  const raw = await listener.connection(index);
  await raw.accept();
  await raw.hears(2);
  return raw;
}

describe('handshakes', () => {
  it('a silent dialler is disconnected after connectionTimeoutMs', async () => {
    const { clock, node } = await bench({ connectionTimeoutMs: 5_000 });
    const raw = await RawSocket.dial(node.transport.address());
    // Connections are accepted in order: once the second one is answered, the first one is known.
    const second = await RawSocket.greet(node.transport.address());
    await second.answer();
    clock.advance(5_000);
    await raw.isClosed();
    expect(second.closed).toBe(false);
    second.destroy();
  });

  it('a dial to a silent acceptor fails after connectionTimeoutMs, and sooner for votes and heartbeats', async () => {
    for (const [limitMs, message] of [
      [5_000, sampleMessages.snapshotRequest],
      [2_000, heartbeat(1)],
    ] as const) {
      const { clock, node, listener } = await bench({ connectionTimeoutMs: 5_000, multiplexing: false });
      node.transport.send('raw', message);
      const raw = await listener.connection(0);
      await raw.hears(1);
      clock.advance(limitMs - 1);
      expect(node.reachability).toStrictEqual([]);
      clock.advance(1);
      await raw.isClosed();
      expect((await node.losesContact('raw')).reason).toContain(`no handshake within ${limitMs} ms`);
    }
  });
});

describe('idle connections', () => {
  it('an outgoing one is closed without a loss, and reopened for the next message', async () => {
    const both = await bench({ idleTimeoutMs: 60_000, keepAlive: false });
    const raw = await connected(both);
    both.clock.advance(40_000);
    both.node.transport.send('raw', heartbeat(2));
    await raw.hears(3);
    both.clock.advance(40_000);
    expect(raw.closed).toBe(false);
    both.clock.advance(20_000);
    await raw.isClosed();
    await connected(both, 1);
    expect(both.node.reachability.filter(({ reachable }) => !reachable)).toStrictEqual([]);
  });

  it('an incoming one is closed', async () => {
    const { clock, node } = await bench({ idleTimeoutMs: 60_000 });
    const raw = await RawSocket.greet(node.transport.address());
    await raw.answer();
    clock.advance(60_000);
    await raw.isClosed();
  });

  it('pings keep an incoming one open', async () => {
    const { clock, node } = await bench({ idleTimeoutMs: 60_000 });
    const raw = await RawSocket.greet(node.transport.address());
    await raw.answer();
    for (let i = 0; i < 5; i++) {
      clock.advance(40_000);
      raw.say(FrameKind.ping);
      await raw.hears(2 + i);
    }
    raw.destroy();
  });

  it('none is closed with idleTimeoutMs 0', async () => {
    const both = await bench({ idleTimeoutMs: 0, keepAlive: false });
    const raw = await connected(both);
    both.clock.advance(1e9);
    both.node.transport.send('raw', heartbeat(2));
    await raw.hears(3);
  });
});

describe('pongs', () => {
  it('are requested periodically', async () => {
    const both = await bench({ keepAliveIntervalMs: 30_000, keepAliveTimeoutMs: 10_000, idleTimeoutMs: 0 });
    const raw = await connected(both);
    for (let i = 0; i < 3; i++) {
      both.clock.advance(30_000);
      await raw.hears(3 + i);
      expect(raw.frames.at(-1)?.kind).toBe(FrameKind.ping);
      raw.say(FrameKind.pong);
      // An answer can only be seen by what does not happen: give it the time to be read.
      await roundTrip(both.node);
    }
    expect(raw.closed).toBe(false);
  });

  it('that do not come within keepAliveTimeoutMs mean that the connection is lost', async () => {
    const both = await bench({ keepAliveIntervalMs: 30_000, keepAliveTimeoutMs: 10_000 });
    const raw = await connected(both);
    both.clock.advance(30_000);
    await raw.hears(3);
    both.clock.advance(10_000);
    await raw.isClosed();
    expect((await both.node.losesContact('raw')).reason).toMatch(/does not respond to pings/);
  });

  it('get the shorter timeout once a message is sent', async () => {
    const both = await bench({ keepAliveIntervalMs: 30_000, keepAliveTimeoutMs: 10_000 });
    const raw = await connected(both);
    both.clock.advance(30_000);
    await raw.hears(3);
    both.node.transport.send('raw', heartbeat(2));
    both.node.transport.send('raw', heartbeat(3));
    both.clock.advance(1_000);
    await raw.isClosed();
  });

  it('are not needed from a peer that takes what is sent, however slowly', async () => {
    const both = await bench({ timeoutMs: 1_000, idleTimeoutMs: 0 });
    const raw = await connected(both);
    raw.socket.pause();
    both.clock.advance(500);
    for (let index = 1; index <= 24; index++) both.node.transport.send('raw', largeCall(index));
    const waiting = () => both.node.transport.stats?.().peers[0]?.queuedBytes ?? 0;
    for (let i = 0; i < 4; i++) {
      const before = waiting();
      await raw.takes(3_000_000);
      await expect.poll(waiting).toBeLessThan(before);
      both.clock.advance(500);
    }
    expect(both.node.reachability).toStrictEqual([expect.objectContaining({ reachable: true })]);
    raw.socket.resume();
    await raw.hears(2 + 24);
  });

  it('are not requested without keepAlive', async () => {
    const both = await bench({ keepAlive: false, idleTimeoutMs: 0 });
    const raw = await connected(both);
    both.clock.advance(1e6);
    both.node.transport.send('raw', heartbeat(2));
    await raw.hears(3);
    expect(raw.frames.at(-1)?.kind).toBe(FrameKind.message);
  });
});

describe('a replacement connection', () => {
  it('takes over once everything on the old one was read', async () => {
    const both = await bench();
    const raw = await connected(both);
    raw.say(FrameKind.renew);
    const heir = await both.listener.connection(1);
    await heir.accept();
    await raw.hears(3);
    expect(raw.frames.at(-1)?.kind).toBe(FrameKind.ping);
    both.node.transport.send('raw', heartbeat(2));
    raw.say(FrameKind.pong);
    await raw.isClosed();
    await heir.hears(2);
    expect(both.node.reachability.every(({ reachable }) => reachable)).toBe(true);
  });

  it('is itself replaced only after the old one was read, when both ends have new certificates', async () => {
    const both = await bench();
    const raw = await connected(both);
    raw.say(FrameKind.renew);
    const heir = await both.listener.connection(1);
    await heir.accept();
    await raw.hears(3);
    heir.say(FrameKind.renew);
    await roundTrip(both.node);
    expect(both.listener.connections).toHaveLength(2);
    raw.say(FrameKind.pong);
    await both.listener.connection(2);
  });

  it('takes over and reports a loss when the old one ends early', async () => {
    const both = await bench();
    const raw = await connected(both);
    raw.say(FrameKind.renew);
    const heir = await both.listener.connection(1);
    await heir.accept();
    await raw.hears(3);
    raw.destroy();
    expect((await both.node.losesContact('raw')).reason).toMatch(/before everything was read/);
    both.node.transport.send('raw', heartbeat(2));
    await heir.hears(2);
  });

  it('does not wait long for a dead old one in the control lane', async () => {
    const both = await bench({ timeoutMs: 10_000 });
    const raw = await connected(both);
    raw.say(FrameKind.renew);
    const heir = await both.listener.connection(1);
    await heir.accept();
    await raw.hears(3);
    both.node.transport.send('raw', heartbeat(2));
    both.clock.advance(1_000);
    await heir.hears(2);
  });

  it('is given up when the old one is closed because it is idle', async () => {
    const both = await bench({ idleTimeoutMs: 1_000, keepAlive: false });
    const raw = await connected(both);
    raw.say(FrameKind.renew);
    const heir = await both.listener.connection(1);
    await heir.hears(1);
    both.clock.advance(1_000);
    await raw.isClosed();
    await heir.isClosed();
    await connected(both, 2);
    expect(both.node.reachability.every(({ reachable }) => reachable)).toBe(true);
  });
});

describe('dialling again', () => {
  it('follows a failure within maxReconnectDelayMs when there are messages to send', async () => {
    const { clock, node, listener } = await bench();
    for (let attempt = 0; attempt < 8; attempt++) {
      node.transport.send('raw', heartbeat(attempt));
      const raw = await listener.connection(attempt);
      const before = node.reachability.length;
      raw.destroy();
      await node.until(() => node.reachability.length > before, 'the loss');
      node.transport.send('raw', heartbeat(attempt));
      clock.advance(250);
    }
    await listener.connection(8);
  });

  it('does not happen for a peer without messages to send', async () => {
    const { clock, node, listener } = await bench();
    node.transport.send('raw', heartbeat(1));
    const raw = await listener.connection(0);
    raw.destroy();
    await node.losesContact('raw');
    clock.advance(1e6);
    await roundTrip(node);
    expect(listener.connections).toHaveLength(1);
  });

  it('follows at once on the loss of a connection that has lasted', async () => {
    const both = await bench();
    const raw = await connected(both);
    both.clock.advance(1_000);
    raw.destroy();
    await both.node.losesContact('raw');
    both.node.transport.send('raw', heartbeat(2));
    await both.listener.connection(1);
  });

  it('follows at once when the restarted peer dials', async () => {
    const both = await bench();
    const old = await connected(both);
    const dialler = await RawSocket.greet(both.node.transport.address(), { session: 'another' });
    await dialler.answer();
    await old.isClosed();
    expect((await both.node.losesContact('raw')).reason).toMatch(/restarted/);
    const next = await both.listener.connection(1);
    await next.accept({ session: 'another' });
    both.node.transport.send('raw', heartbeat(2));
    await next.hears(2);
    dialler.destroy();
  });

  it('skips the backoff once for each start of the peer', async () => {
    const { node, listener } = await bench();
    const dialAs = async (session: string) => {
      node.transport.send('raw', heartbeat(1));
      const dialler = await RawSocket.greet(node.transport.address(), { session });
      await dialler.answer();
      dialler.destroy();
    };
    const breakDial = async (index: number) => {
      const raw = await listener.connection(index);
      raw.socket.end();
      await raw.isClosed();
      await roundTrip(node);
    };
    node.transport.send('raw', heartbeat(1));
    await breakDial(0);
    await dialAs('first');
    await breakDial(1);
    await dialAs('first');
    await roundTrip(node);
    expect(listener.connections).toHaveLength(2);
    await dialAs('second');
    await listener.connection(2);
  });

  it('leaves no timer of a skipped backoff behind, which would outlast the stop', async () => {
    const { clock, node, listener } = await bench();
    node.transport.send('raw', heartbeat(1));
    (await listener.connection(0)).destroy();
    await node.losesContact('raw');
    const dialler = await RawSocket.greet(node.transport.address());
    await dialler.answer();
    dialler.destroy();
    await node.transport.stop();
    await expect.poll(() => clock.pending).toBe(0);
  });
});

describe('losses', () => {
  it('that follow each other closely are reported together, and none is left out', async () => {
    const { clock, node, listener } = await bench();
    node.transport.send('raw', heartbeat(0));
    (await listener.connection(0)).destroy();
    await node.losesContact('raw');
    for (let round = 1; round <= 100; round++) node.transport.send('raw', heartbeat(round));
    await roundTrip(node);
    expect(node.reachability).toHaveLength(1);
    clock.advance(100);
    expect(node.reachability).toHaveLength(2);
    clock.advance(1_000);
    expect(node.reachability).toHaveLength(2);
  });
});

describe('stop', () => {
  it('leaves no timer', async () => {
    const both = await bench();
    await connected(both);
    const dialler = await RawSocket.greet(both.node.transport.address());
    await dialler.answer();
    const silent = await RawSocket.dial(both.node.transport.address());
    expect(both.clock.pending).toBeGreaterThan(0);
    await both.node.stop();
    expect(both.clock.pending).toBe(0);
    for (const raw of [dialler, silent]) await raw.isClosed();
  });
});

const largeCall = (id: number): Message => ({ type: 'callRequest', id, method: 'm', body: 'x'.repeat(1_000_000) });
