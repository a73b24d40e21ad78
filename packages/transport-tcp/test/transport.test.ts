import { EventEmitter, once } from 'node:events';
import { connect, createServer } from 'node:net';
import { networkInterfaces } from 'node:os';
import { TLSSocket } from 'node:tls';
import { memoryStorage, RaftNode, silentLogger, systemClock, type TransportContext } from '@raft/core';
import { createAuthority, issueCertificate } from '@raft/security';
import { heartbeat, snapshotChunk } from '@raft/testing/internal';
import { describe, expect, it, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { Sum } from '../../../tooling/vitest/sum.ts';
import { type TcpTransportOptions, tcpTransport } from '../src/index.js';
import { startListener, startNode } from './support/bench.js';
import { RawSocket } from './support/raw-socket.js';

const nothing = () => {};

const context: TransportContext = {
  identity: { clusterId: 'test', nodeId: 'node', incarnation: 'i' },
  clock: systemClock,
  random: Math.random,
  logger: silentLogger,
  maxReconnectDelayMs: 50,
  onMessage: nothing,
  onReachable: nothing,
  onUnreachable: nothing,
};

const coded = (code: string, message = /./) =>
  expect.objectContaining({ code, message: expect.stringMatching(message) });

const clusterSecret = 'known to every node';

describe('options', () => {
  it.each([{}, { credentials: null }, { cert: 'a', key: 'b' }])(
    "a tls of %j fails a node's start with a code",
    async (tls) => {
      const transport = tcpTransport({ host: '127.0.0.1', port: 0, tls } as TcpTransportOptions);
      const peers = (await freePorts(2)).map((port, i) => ({ id: 'ab'[i], address: '127.0.0.1', port }));
      const node = new RaftNode({
        nodeId: 'a',
        peers,
        transport,
        storage: memoryStorage(),
        stateMachine: new Sum(),
      });
      await expect(node.start()).rejects.toEqual(coded('RAFT_TRANSPORT_UNAVAILABLE'));
    },
  );

  it.each<[TcpTransportOptions, RegExp]>([
    [{ port: 70_000 }, /port: [^;]*, not 70000/],
    [{ advertisePort: 0 }, /advertisePort: [^;]*, not 0/],
    [{ maxMessageBytes: 10 }, /maxMessageBytes: [^;]*, not 10/],
    [{ maxQueueBytes: 1_000_000 }, /maxQueueBytes: must be an integer of at least 4194304, not 1000000/],
    [{ keepAliveTimeoutMs: 0 }, /keepAliveTimeoutMs: [^;]*, not 0/],
    [{ compression: { level: 10 } }, /compression.level: [^;]*, not 10/],
    [{ host: '' }, /host: must not be empty/],
    [{ port: 1.5, maxConnections: 0 }, /port: [^;]*, not 1.5.*maxConnections: [^;]*, not 0/],
  ])('%j are rejected', (options, message) => {
    expect(() => tcpTransport(options)).toThrow(coded('RAFT_INVALID_CONFIG', message));
  });

  it('that are undefined have their defaults', () => {
    expect(() =>
      tcpTransport({ host: '127.0.0.1', port: undefined as never, compression: { level: undefined as never } }),
    ).not.toThrow();
  });
});

describe('start', () => {
  it('names host and port when another process listens there, and can be repeated later', async () => {
    const other = createServer();
    const [port] = await freePorts(1);
    await new Promise<void>((resolve) => other.listen(port, '127.0.0.1', resolve));
    const transport = tcpTransport({ host: '127.0.0.1', port });
    const refused = coded('RAFT_TRANSPORT_UNAVAILABLE', new RegExp(`127.0.0.1:${port}: another process`));
    await expect(transport.start(context)).rejects.toThrow(refused);
    expect(() => transport.address()).toThrow(coded('RAFT_NOT_STARTED'));
    await new Promise((resolve) => other.close(resolve));
    await transport.start(context);
    expect(transport.address()).toStrictEqual({ address: '127.0.0.1', port });
    await transport.stop();
  });

  it('rejects an address that this machine does not have', async () => {
    const transport = tcpTransport({ host: '203.0.113.1', port: 0, clusterSecret });
    await expect(transport.start(context)).rejects.toThrow(coded('RAFT_TRANSPORT_UNAVAILABLE', /203.0.113.1:0/));
    await transport.stop();
  });

  it('is rejected a second time, and after a stop', async () => {
    const transport = tcpTransport({ host: '127.0.0.1', port: 0 });
    await transport.start(context);
    await expect(transport.start(context)).rejects.toThrow(coded('RAFT_ALREADY_STARTED'));
    await transport.stop();
    await expect(transport.start(context)).rejects.toThrow(coded('RAFT_STOPPED'));
  });

  it('that is overtaken by a stop leaves nothing open', async () => {
    const transport = tcpTransport({ host: '127.0.0.1', port: 0 });
    const starting = transport.start(context);
    const stopping = transport.stop();
    await expect(starting).rejects.toThrow(coded('RAFT_STOPPED'));
    await stopping;
    await expect(RawSocket.dial(transport.address())).rejects.toThrow(/ECONNREFUSED/);
  });
});

describe('the address', () => {
  it('is what was advertised', async () => {
    const { node } = await startNode({ advertiseAddress: 'raft.example', advertisePort: 9 });
    expect(node.transport.address()).toStrictEqual({ address: 'raft.example', port: 9 });
  });

  it('of a node that listens everywhere can be dialled from this machine', async () => {
    const { node } = await startNode({ host: '0.0.0.0', clusterSecret });
    expect(node.transport.address().address).toBe('127.0.0.1');
    (await RawSocket.dial(node.transport.address())).destroy();
  });

  it('that a node on a wildcard advertises is the source address of its connections', async () => {
    const listener = await startListener();
    const { node } = await startNode({ host: '0.0.0.0', clusterSecret });
    listener.hangUpOn(1);
    node.transport.addPeer({ id: 'raw', ...listener.address });
    node.transport.send('raw', heartbeat(1));
    const hello = await (await listener.connection(0)).accept();
    expect(hello).toMatchObject({ address: '', port: node.transport.address().port });

    const other = await startNode({ clusterSecret }, { nodeId: 'other' });
    node.knows(other.node);
    await node.sendUntilReceived(other.node, heartbeat(1));
    await other.node.sendUntilReceived(node, heartbeat(2));
  });
});

const hasIpv6 = Object.values(networkInterfaces()).some((list) => list?.some(({ address }) => address === '::1'));

describe.skipIf(!hasIpv6)('IPv6', () => {
  it.each(['::1', '::'])('works on %s', async (host) => {
    const a = await startNode({ host, clusterSecret }, { nodeId: 'a' });
    const b = await startNode({ host, clusterSecret }, { nodeId: 'b' });
    expect(a.node.transport.address().address).toBe('::1');
    a.node.knows(b.node);
    await a.node.sendUntilReceived(b.node, heartbeat(1));
    await b.node.sendUntilReceived(a.node, heartbeat(2));
  });
});

describe('a message that cannot be encoded', () => {
  it('is dropped, logged and reported, and the next one is sent', async () => {
    const a = await startNode({}, { nodeId: 'a' });
    const b = await startNode({}, { nodeId: 'b' });
    a.node.knows(b.node);
    a.node.transport.send('b', { type: 'heartbeatRequest', term: -1, commit: 0, round: 0 });
    a.node.transport.send('b', heartbeat(1));
    expect(await b.node.receives(1)).toHaveLength(1);
    expect((await a.node.losesContact('b')).reason).toMatch(/term is -1/);
    expect(a.logger.at('error')).toHaveLength(1);
  });
});

describe('a peer that cannot be dialled', () => {
  it.each([
    ['a port that there is not', '127.0.0.1', 70_000],
    ['a host that there is not', 'no.such.host.invalid', 7000],
  ])('because of %s is reported like any other', async (_what, address, port) => {
    const { node } = await startNode();
    node.transport.addPeer({ id: 'wrong', address, port });
    node.transport.send('wrong', heartbeat(1));
    await node.losesContact('wrong');
    node.transport.send('wrong', heartbeat(2));
    await node.until(() => node.reachability.length > 1, 'the second attempt');
  });
});

describe('a peer without a configured address', () => {
  it('is reported when it disconnects while messages are sent to it', async () => {
    const a = await startNode({}, { nodeId: 'a' });
    const b = await startNode({}, { nodeId: 'b' });
    b.node.knows(a.node);
    await b.node.sendUntilReceived(a.node, heartbeat(1));
    await a.node.sendUntilReceived(b.node, heartbeat(2));
    await b.node.stop();
    await a.node.losesContact('b');
    a.node.transport.send('b', heartbeat(3));
  });

  it('is dialled at the address that it advertised last', async () => {
    const { node } = await startNode();
    const before = await startListener();
    const after = await startListener();
    const first = await RawSocket.greet(node.transport.address(), before.address);
    await first.answer();
    node.transport.send('raw', heartbeat(1));
    await (await before.connection(0)).accept();
    const second = await RawSocket.greet(node.transport.address(), after.address);
    await second.answer();
    await (await after.connection(0)).accept();
    for (const raw of [first, second]) raw.destroy();
  });
});

describe('stop', () => {
  it('leaves no socket and no server', async () => {
    // A closed handle is gone one turn of the event loop later.
    const noneIsOpen = () => expect.poll(handles).toBe(0);
    await noneIsOpen();
    const a = await startNode({}, { nodeId: 'a' });
    const b = await startNode({}, { nodeId: 'b' });
    a.node.knows(b.node);
    b.node.knows(a.node);
    a.node.transport.addPeer({ id: 'gone', address: '127.0.0.1', port: 1 });
    await a.node.sendUntilReceived(b.node, heartbeat(1));
    await b.node.sendUntilReceived(a.node, heartbeat(1));
    a.node.transport.send('gone', heartbeat(1));
    await a.node.losesContact('gone');
    expect(handles()).toBeGreaterThan(0);
    await Promise.all([a.node.stop(), b.node.stop()]);
    await noneIsOpen();
  });

  it('does not wait for a peer that does not read', async () => {
    const listener = await startListener();
    const { node } = await startNode();
    node.transport.addPeer({ id: 'raw', ...listener.address });
    node.transport.send('raw', heartbeat(0));
    const raw = await listener.connection(0);
    await raw.accept();
    raw.socket.pause();
    const body = 'x'.repeat(1_000_000);
    for (let id = 0; id < 18; id++) node.transport.send('raw', { type: 'callRequest', id, method: 'm', body });
    await node.until(() => node.reachability.length > 0, 'the connection');
    await node.stop();
  });
});

function handles(): number {
  return process.getActiveResourcesInfo().filter((name) => /TCP|Server/i.test(name)).length;
}

it('reports the current certificate, for the expiry check', () => {
  let current = { cert: 'first', key: 'key' };
  const credentials = {
    get current() {
      return current;
    },
    onChange: () => () => {},
  };
  const transport = tcpTransport({ host: '127.0.0.1', port: 0, tls: { credentials } });
  expect(transport.certificate?.()).toBe('first');
  current = { cert: 'second', key: 'key' };
  expect(transport.certificate?.()).toBe('second');
  expect(tcpTransport({ host: '127.0.0.1', port: 0 }).certificate?.()).toBeNull();
});

it('a connection that closes before TLS begins is no warning, and one that closes during the handshake is', {
  tags: ['variant'],
}, async () => {
  const credentials = await issueCertificate({ authority: await createAuthority({ keyBits: 2048 }), nodeId: 'node' });
  const { node, logger } = await startNode({ tls: { credentials } });
  // The last is the beginning of a TLS record.
  for (const bytes of [[], [], [22, 3, 1, 0, 200, 1]]) {
    const socket = connect(node.transport.address().port, '127.0.0.1', () => socket.end(Buffer.from(bytes)));
    await once(socket.resume(), 'close');
  }
  await expect.poll(() => logger.at('warn')).not.toEqual([]);
  await node.stop();
  expect(logger.at('warn')).toHaveLength(1);
});

it('small messages do not wait for the acknowledgement of earlier ones with TLS either', {
  tags: ['variant'],
}, async () => {
  const authority = await createAuthority({ name: 'test', keyBits: 2048 });
  const [a, b] = await Promise.all(
    ['a', 'b'].map(async (nodeId) => {
      const credentials = await issueCertificate({ authority, nodeId });
      return startNode({ tls: { credentials } }, { nodeId });
    }),
  );
  const setNoDelay = vi.spyOn(TLSSocket.prototype, 'setNoDelay');
  a!.node.knows(b!.node);
  await a!.node.sendUntilReceived(b!.node, heartbeat(1));
  expect(setNoDelay).toHaveBeenCalledWith(true);
  setNoDelay.mockRestore();
});

it.each(['first', 'renewed'])(
  'a certificate that changes while a %s connection is dialled gets a new one',
  { tags: ['variant'] },
  async (which) => {
    const authority = await createAuthority({ keyBits: 2048 });
    const [own, other] = await Promise.all(['a', 'b'].map((nodeId) => issueCertificate({ authority, nodeId })));
    const changes = new EventEmitter();
    const onChange = (listener) => {
      changes.on('change', listener);
      return () => changes.off('change', listener);
    };
    const { node: a, logger } = await startNode({ tls: { credentials: { current: own, onChange } } }, { nodeId: 'a' });
    const { node: b } = await startNode({ tls: { credentials: other } }, { nodeId: 'b' });
    a.knows(b);
    // The lane of snapshots is the one that is renewed at once.
    a.transport.send('b', snapshotChunk(1, 10));
    if (which === 'renewed') {
      await b.receives(1);
      changes.emit('change');
    }
    changes.emit('change');
    const renewals = () =>
      logger.lines.filter(({ message, fields }) => /renewed/.test(message) && fields.lane === 'snapshot');
    await expect.poll(renewals, { timeout: 20_000 }).toHaveLength(which === 'first' ? 1 : 2);
  },
);
