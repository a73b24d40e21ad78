import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { heartbeat, RecordingLogger, TestNode } from '@raft/testing/internal';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../processes/ports.mjs';
import { hostName, replaceResolver } from './host-names.ts';
import { OpensslFiles } from './openssl.ts';
import { needs } from './platform.ts';
import { steadyClock } from './steady-clock.ts';

/** Defines the tests of peers with host names, for the transport that `make` creates. */
export function testPeerNames(make) {
  async function start(nodeId, options = {}) {
    const transport = make({ host: '127.0.0.1', port: 0, ...options });
    const hints: unknown[] = [];
    const logger = new RecordingLogger();
    const listen = transport.start.bind(transport);
    transport.start = (context) => listen({ ...context, clock: steadyClock(), onPeerDown: (id) => hints.push(id) });
    const node = new TestNode({ clusterId: 'c', nodeId, incarnation: nodeId }, transport, { logger });
    onTestFinished(() => node.stop());
    await node.start();
    return Object.assign(node, { hints, logger });
  }

  /** `a` knows `b` by name. Its dials for entries never time out. */
  async function connected(optionsOf = (_id) => ({})) {
    const resolver = replaceResolver('127.0.0.1');
    const [port] = await freePorts(1);
    const [a, b] = await Promise.all([
      start('a', { connectionTimeoutMs: 600_000, ...optionsOf('a') }),
      start('b', { port, ...optionsOf('b') }),
    ]);
    a.knows(b, { address: hostName, port });
    await a.sendUntilReceived(b, heartbeat(1));
    return { resolver, a, b, port };
  }

  /** Accepts connections at an address, and never responds. */
  async function goSilent(port) {
    const sockets: Socket[] = [];
    const server = createServer((socket) => sockets.push(socket.on('error', () => {})));
    onTestFinished(() => void (server.close() && sockets.map((socket) => socket.destroy())));
    await once(server.listen(port, '127.0.0.1'), 'listening');
    return { server, sockets, port: server.address().port };
  }

  const problemOf = ({ transport }) => transport.stats().peers[0].addressProblem;
  const entries = { type: 'appendRequest', term: 1, prevIndex: 0, prevTerm: 0, commit: 0, round: 1, blocks: [] };

  test.each(['silent', 'ENOTFOUND', 'EAI_AGAIN'])('reaches a restarted peer while DNS is %s', async (answer) => {
    const { resolver, a, b, port } = await connected();
    resolver.answer = answer;
    await b.stop();
    await a.sendUntilReceived(await start('b', { port }), heartbeat(2));
    expect(problemOf(a)).toBeUndefined();
  });

  test('reaches a restarted peer over TLS while DNS is silent', async () => {
    const pki = new OpensslFiles();
    onTestFinished(() => pki.remove());
    for (const id of ['a', 'b']) pki.issue(id, { names: `DNS:${id},DNS:${hostName}` });
    const optionsOf = (id) => ({
      tls: { credentials: { cert: pki.text(`${id}.crt`), key: pki.text(`${id}.key`), ca: pki.text('root.crt') } },
    });
    const { resolver, a, b, port } = await connected(optionsOf);
    resolver.answer = 'silent';
    await b.stop();
    await a.sendUntilReceived(await start('b', { port, ...optionsOf('b') }), heartbeat(2));
    expect(problemOf(a)).toBeUndefined();
  });

  test('names the node whose certificate is at the address of a guessed id', async () => {
    const pki = new OpensslFiles();
    onTestFinished(() => pki.remove());
    const [a, b] = await Promise.all(
      ['a', 'b'].map((id) => {
        pki.issue(id, { names: `DNS:${id}` });
        const credentials = { cert: pki.text(`${id}.crt`), key: pki.text(`${id}.key`), ca: pki.text('root.crt') };
        return start(id, { tls: { credentials } });
      }),
    );
    a.transport.addPeer({ id: 'guess', ...b.transport.address() });
    a.transport.send('guess', heartbeat(1));
    expect((await a.losesContact('guess')).cause).toEqual({ otherNodeId: 'b' });
  });

  test('says that a node of another cluster is at an address', async () => {
    const a = await start('a');
    const b = new TestNode({ clusterId: 'other', nodeId: 'b', incarnation: 'b' }, make({ host: '127.0.0.1', port: 0 }));
    onTestFinished(() => b.stop());
    await b.start();
    a.knows(b);
    a.transport.send('b', heartbeat(1));
    expect((await a.losesContact('b')).cause).toEqual({ isOtherCluster: true });
  });

  test('hints that a peer has ended while DNS is silent', async () => {
    const { resolver, a, b } = await connected();
    resolver.answer = 'silent';
    await b.stop();
    await expect.poll(() => a.hints).toEqual(['b']);
    // The hint does not wait until the look-up counts as overdue.
    await expect.poll(() => problemOf(a)?.message).toBe('the name localhost is still being resolved');
  });

  test('hints that a peer has ended if its name fails and its address is silent', async () => {
    const resolver = replaceResolver('127.0.0.1');
    const [a, b] = await Promise.all([start('a'), start('b')]);
    const { server, port } = await goSilent(0);
    const passOn = (socket) =>
      socket.pipe(connect(b.transport.address().port, '127.0.0.1').on('error', () => {})).pipe(socket);
    server.on('connection', passOn);
    a.knows(b, { address: hostName, port });
    await a.sendUntilReceived(b, heartbeat(1));
    server.off('connection', passOn);
    resolver.answer = 'ENOTFOUND';
    await b.stop();
    await expect.poll(() => a.hints).toEqual(['b']);
    expect(problemOf(a).message).toBe('the look-up of localhost has failed: getaddrinfo ENOTFOUND');
  });

  test('a message that waits at a silent address arrives when the name returns with another', async (context) => {
    needs('the address 127.0.0.2')(context);
    const { resolver, a, b, port } = await connected();
    resolver.answer = 'ENOTFOUND';
    await b.stop();
    await a.losesContact('b');
    const { sockets } = await goSilent(port);
    a.transport.send('b', entries);
    await expect.poll(() => sockets.length).toBeGreaterThan(0);
    const moved = await start('b', { host: '127.0.0.2', port });
    resolver.answer = '127.0.0.2';
    expect(await moved.receives(1)).toMatchObject([{ message: { type: 'appendRequest' } }]);
  });

  test('names a failed look-up as the reason for a loss, in the log and in its statistics', async () => {
    replaceResolver('EAI_AGAIN');
    const a = await start('a');
    a.transport.addPeer({ id: 'b', address: hostName, port: 7_000 });
    a.transport.send('b', heartbeat(1));
    const { reason } = await a.losesContact('b');
    expect(reason).toBe('b at localhost:7000: the look-up of localhost has failed: getaddrinfo EAI_AGAIN');
    expect(a.logger.lines).toContainEqual(expect.objectContaining({ level: 'warn', message: reason }));
    expect(problemOf(a).nextStep).toContain('check DNS');
  });

  test('advises listening on IPv6 if a peer has no other address', async () => {
    replaceResolver('::1');
    const a = await start('a', { host: '0.0.0.0', clusterSecret: 'known to every node' });
    a.transport.addPeer({ id: 'b', address: hostName, port: a.transport.address().port });
    a.transport.send('b', heartbeat(1));
    await a.losesContact('b');
    expect(problemOf(a).nextStep).toContain("set bind_addr (the transport's host) to '::'");
  });
}
