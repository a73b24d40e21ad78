import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import nodeTls from 'node:tls';
import * as security from '@raft/security';
import { heartbeat, RecordingLogger, snapshotChunk, TestNode } from '@raft/testing/internal';
import { makeCertificates } from '@raft/testing/transport';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { steadyClock } from './steady-clock.ts';

const host = '127.0.0.1';
const [before, after] = ['the secret before the change', 'the secret after the change'];
const value = Buffer.from('for members only');
const confidential = { ...snapshotChunk(0, value.length), data: value };
const isTls = (bytes: Buffer) => bytes[0] === 22;

let made: ReturnType<typeof makeCertificates> | undefined;
const certificates = () => (made ??= makeCertificates(security));

async function listening(server) {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket.on('error', () => {})));
  await once(server.listen(0, host), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return { address: host, port: server.address().port };
}

/** A relay to `node`. `pass` gets each chunk from a client, and its number, and returns what to pass on; null hangs up. */
async function relayTo(node, pass = (chunk: Buffer, _index: number): Buffer | null => chunk) {
  const connections: Buffer[][] = [];
  const server = createServer((near) => {
    const chunks: Buffer[] = [];
    connections.push(chunks);
    const far = connect(node.transport.address().port, host).on('error', () => {});
    far.on('close', () => near.destroy()).pipe(near);
    near.on('close', () => far.destroy());
    near.on('data', (chunk: Buffer) => {
      const passed = pass(chunk, chunks.push(chunk) - 1);
      if (passed === null) near.destroy();
      else far.write(passed);
    });
  });
  return { at: await listening(server), connections, seen: () => Buffer.concat(connections.flat()) };
}

/** Defines the tests of the options that protect the port of the transport that `make` creates. */
export function testClusterSecret(make) {
  async function start(nodeId, options) {
    const logger = new RecordingLogger();
    const transport = make({ host, port: 0, ...options });
    const identity = { clusterId: 'c', nodeId, incarnation: nodeId };
    const node = new TestNode(identity, transport, { logger, clock: steadyClock() });
    onTestFinished(() => node.stop());
    await node.start();
    return Object.assign(node, { logger });
  }

  /** Sends one message each way, with no repetition. Returns whether a relay could read them. */
  async function exchange(ofA, ofB) {
    const nodes = [await start('a', ofA), await start('b', ofB)];
    const seen: boolean[] = [];
    for (const [from, to] of [nodes, nodes.toReversed()]) {
      const relay = await relayTo(to);
      from.knows(to, relay.at);
      from.transport.send(to.id, confidential);
      await to.receives(1);
      expect(from.reachability.filter(({ reachable }) => !reachable)).toEqual([]);
      seen.push(relay.seen().includes(value));
    }
    return seen.includes(true) ? 'readable' : 'hidden';
  }

  async function rejection(ofA, ofB) {
    const [a, b] = [await start('a', ofA), await start('b', ofB)];
    a.knows(b);
    a.transport.send('b', heartbeat(1));
    const { reason } = await a.losesContact('b');
    expect(b.received).toEqual([]);
    return reason;
  }

  describe('whatever TLS the processes have as their default', () => {
    /** Starts a member under one set of defaults, and dials it under the other. */
    async function connects(ofAcceptor, ofDialler, optionsOf) {
      const names = Object.keys({ ...ofAcceptor, ...ofDialler });
      const original = Object.fromEntries(names.map((name) => [name, nodeTls[name]]));
      onTestFinished(() => void Object.assign(nodeTls, original));
      Object.assign(nodeTls, ofAcceptor);
      const b = await start('b', optionsOf('b'));
      Object.assign(nodeTls, original, ofDialler);
      const a = await start('a', optionsOf('a'));
      a.knows(b);
      a.transport.send('b', confidential);
      await b.receives(1);
      expect(a.reachability.filter(({ reachable }) => !reachable)).toEqual([]);
    }

    const [upTo12, from13] = [{ DEFAULT_MAX_VERSION: 'TLSv1.2' }, { DEFAULT_MIN_VERSION: 'TLSv1.3' }];
    const versions = [
      [upTo12, upTo12],
      [upTo12, from13],
      [from13, upTo12],
      [{ DEFAULT_MIN_VERSION: 'TLSv1', DEFAULT_MAX_VERSION: 'TLSv1.1' }, {}],
    ];

    it.each([
      ...versions,
      [{ DEFAULT_CIPHERS: 'AES256-SHA' }, { DEFAULT_CIPHERS: 'TLS_AES_256_GCM_SHA384' }],
      [{ DEFAULT_ECDH_CURVE: 'secp384r1' }, { DEFAULT_ECDH_CURVE: 'X25519' }],
    ])('members with a secret connect: %j and %j', async (ofAcceptor, ofDialler) => {
      await connects(ofAcceptor, ofDialler, () => ({ clusterSecret: after }));
    });

    it.each(versions)('members with certificates connect: %j and %j', async (ofAcceptor, ofDialler) => {
      const { trusted } = await certificates();
      await connects(ofAcceptor, ofDialler, (id) => ({ tls: { credentials: trusted[id] } }));
    });
  });

  describe('beyond loopback', () => {
    const credentials = { cert: 'cert', key: 'key', ca: 'ca' };

    it.each([
      [{}, 'set clusterSecret'],
      [{ host: '::' }, 'set clusterSecret'],
      [{ host: 'raft.example' }, 'set clusterSecret'],
      [{ host: '127.0.0.1.example' }, 'set clusterSecret'],
      [{ host: '0.0.0.0', advertiseAddress: host }, 'set clusterSecret'],
      [{ clusterSecret: undefined }, 'openssl rand'],
      [{ host: '0.0.0.0' }, 'security.md#add-a-secret'],
      [{ clusterSecret: 'short' }, 'security.md#change-the-secret'],
      [{ tls: { credentials, mutual: false } }, 'set clusterSecret'],
      [{ tls: { credentials, skipVerify: true } }, 'a ca instead'],
      [{ tls: { credentials, skipVerify: true }, clusterSecret: after }, 'a ca instead'],
      [{ tls: { credentials: { ...credentials, ca: undefined } } }, 'mutual tls with a ca'],
      [{ clusterSecret: 'undefined' }, 'fewer than 16'],
      [{ clusterSecret: 'x'.repeat(15), allowUnauthenticated: true, tls: { credentials } }, 'fewer than 16'],
      [{ clusterSecret: `${'x'.repeat(15)}\n` }, 'fewer than 16'],
      [{ allowUnauthenticated: 'false' }, 'neither true nor false'],
    ])('%j is refused', (options, advice) => {
      const refusal = { code: 'RAFT_INVALID_CONFIG', message: expect.stringContaining(advice) };
      expect(() => make(options)).toThrow(expect.objectContaining(refusal));
    });

    it.each([
      { clusterSecret: 'x'.repeat(16) },
      { clusterSecret: after, previousClusterSecrets: ['x'] },
      { tls: { credentials } },
      { allowUnauthenticated: true },
    ])('%j is accepted', (options) => {
      expect(() => make(options)).not.toThrow();
    });
  });

  it.each([
    { clusterSecret: 73915 },
    { clusterSecret: null },
    { clusterSecret: after, previousClusterSecrets: '73915' },
    { clusterSecret: after, previousClusterSecrets: [73915] },
    { clusterSecret: after, previousClusterSecrets: [undefined] },
    { clusterSecret: after, previousClusterSecrets: Array(9).fill('73915') },
    { previousClusterSecrets: ['73915'] },
  ])('%j is refused without being quoted', (options) => {
    expect(() => make({ host, ...options })).toThrow(/^\D*(up to 8\D*)?$/);
  });

  it('listens only on loopback if that is its advertised address', async () => {
    const { logger } = await start('a', { host: undefined, advertiseAddress: host });
    expect(logger.lines.find(({ message }) => message === 'listening for peers').fields.address).toBe(host);
  });

  it('a secret is added node by node', async () => {
    const adding = { clusterSecret: after, allowUnauthenticated: true };
    expect(await exchange(adding, {})).toBe('readable');
    expect(await exchange(adding, adding)).toBe('hidden');
    expect(await exchange(adding, { clusterSecret: after })).toBe('hidden');
    expect(await rejection({}, { clusterSecret: after })).toContain('no cluster secret');
    expect(await rejection({ clusterSecret: after }, {})).toContain('no cluster secret');
    expect(await rejection({ clusterSecret: before }, adding)).toContain('a different cluster secret');
  });

  it.each([false, true])('a secret is changed node by node; beside certificates: %s', async (hasTls) => {
    const { trusted } = hasTls ? await certificates() : {};
    const pair = (...both) => both.map((one, i) => ({ ...one, tls: trusted && { credentials: trusted['ab'[i]] } }));
    const changing = { clusterSecret: after, previousClusterSecrets: ['an older one', before] };
    for (const other of [{ clusterSecret: before }, changing, { clusterSecret: after }]) {
      expect(await exchange(...pair(changing, other))).toBe('hidden');
    }
    expect(await rejection(...pair({ clusterSecret: before }, { clusterSecret: after }))).toContain('a different');
  });

  it.each(['\n', '\r\n'])('the line end %j is no part of a secret', async (end) => {
    expect(await exchange({ clusterSecret: after + end }, { clusterSecret: after })).toBe('hidden');
  });

  it('logs no warning while a secret is changed', async () => {
    const a = await start('a', { clusterSecret: after, previousClusterSecrets: [before] });
    const b = await start('b', { clusterSecret: before });
    a.knows(b);
    await a.sendUntilReceived(b, heartbeat(1));
    expect([...a.logger.at('warn'), ...b.logger.at('warn')]).toEqual([]);
  });

  it('closes a connection on which a byte is changed', async () => {
    const [a, b] = [await start('a', { clusterSecret: after }), await start('b', { clusterSecret: after })];
    let isChanging = false;
    const relay = await relayTo(b, (chunk) =>
      isChanging ? chunk.map((byte, i) => (i === chunk.length - 20 ? byte ^ 1 : byte)) : chunk,
    );
    a.knows(b, relay.at);
    a.transport.send('b', heartbeat(1));
    await b.receives(1);
    isChanging = true;
    a.transport.send('b', heartbeat(2));
    await a.losesContact('b');
    expect(b.received).toHaveLength(1);
  });

  it.each([{}, { allowUnauthenticated: true }, { previousClusterSecrets: [before] }])(
    'sends nothing in plain text if TLS is blocked: %j',
    async (given) => {
      const options = { clusterSecret: after, ...given };
      const [a, b] = [await start('a', options), await start('b', options)];
      const relay = await relayTo(b, (chunk, index) => (index === 0 && isTls(chunk) ? null : chunk));
      a.knows(b, relay.at);
      a.transport.send('b', confidential);
      expect((await a.losesContact('b')).reason).toContain('pass TLS through');
      expect([b.received, relay.seen().includes(value)]).toEqual([[], false]);
    },
  );

  it('connects to a peer that comes up between two attempts', async () => {
    const [a, b] = [await start('a', { clusterSecret: after }), await start('b', { clusterSecret: after })];
    const relay = await relayTo(b, (chunk) => (relay.connections.length === 1 ? null : chunk));
    a.knows(b, relay.at);
    a.transport.send('b', heartbeat(1));
    await b.receives(1);
    expect(relay.connections.map(([first]) => isTls(first))).toEqual([true, false, true]);
    expect(a.logger.at('warn')).toEqual([]);
  });

  it('accepts a TLS handshake whose first bytes arrive one by one', async () => {
    const b = await start('b', { clusterSecret: after });
    const slow = createServer((near) => {
      const far = connect({ host, port: b.transport.address().port, noDelay: true }).on('error', () => {});
      far.pipe(near).on('close', () => far.destroy());
      near.once('data', async (first: Buffer) => {
        near.pause();
        for (const part of [first.subarray(0, 1), first.subarray(1, 2), first.subarray(2)]) {
          far.write(part);
          await new Promise((resolve) => setTimeout(resolve, 5));
        }
        near.pipe(far);
      });
    });
    const a = await start('a', { clusterSecret: after });
    a.knows(b, await listening(slow));
    a.transport.send('b', heartbeat(1));
    expect(await b.receives(1)).toHaveLength(1);
  });

  it('closes a connection that stays silent', async () => {
    const b = await start('b', { clusterSecret: after, connectionTimeoutMs: 20 });
    const silent = connect(b.transport.address().port, host).resume();
    await once(silent, 'close');
    expect(silent.bytesRead).toBe(0);
  });

  it('sends nothing to a server that has a trusted certificate and no secret', async () => {
    const authority = await security.createAuthority({ name: 'public', keyBits: 2048 });
    const { cert, key } = await security.issueCertificate({ authority, nodeId: 'b', hosts: [host, 'raft'] });
    // Both make Node accept that server by default.
    vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0');
    vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    const authorities = nodeTls.getCACertificates();
    nodeTls.setDefaultCACertificates([authority.cert]);
    onTestFinished(() => {
      vi.unstubAllEnvs();
      vi.mocked(process.emitWarning).mockRestore();
      nodeTls.setDefaultCACertificates(authorities);
    });
    const heard: Buffer[] = [];
    const otherServer = nodeTls.createServer({ cert, key, ALPNProtocols: ['h2'] }, (socket) =>
      socket.on('error', () => {}).on('data', (chunk) => heard.push(chunk) && socket.destroy()),
    );
    const a = await start('a', { clusterSecret: after });
    a.transport.addPeer({ id: 'b', ...(await listening(otherServer)) });
    a.transport.send('b', confidential);
    await a.losesContact('b');
    expect(heard).toEqual([]);
  });
}
