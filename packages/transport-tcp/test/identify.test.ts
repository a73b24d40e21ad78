import dns from 'node:dns';
import { heartbeat } from '@raft/testing/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { OpensslFiles } from '../../../tooling/vitest/openssl.ts';
import { startListener, startNode } from './support/bench.js';

const clusterSecret = 'a secret of enough length';

it.each([{}, { clusterSecret }])('identify with %j names the node, and neither end logs a warning', async (options) => {
  const [a, b] = await Promise.all([...'ab'].map((nodeId) => startNode(options, { nodeId })));
  expect(await a.node.transport.identify(b.node.transport.address())).toBe('b');
  expect([...a.logger.lines, ...b.logger.lines].filter(({ level }) => level === 'warn')).toEqual([]);
  expect([...a.node.reachability, ...b.node.reachability]).toEqual([]);
});

it.each([{}, { clusterSecret }])('identify with %j adds the description if both nodes have one', async (options) => {
  const description = { address: 'b.example', port: 7000, origin: 'f00d@1', zone: 'east' };
  const [a, b, old] = await Promise.all([
    startNode(options, { nodeId: 'a', description: { address: 'a.example', port: 1, origin: '', zone: '' } }),
    startNode(options, { nodeId: 'b', description }),
    startNode(options, { nodeId: 'old' }),
  ]);
  expect(await a.node.transport.identify(b.node.transport.address())).toEqual({ id: 'b', ...description });
  expect(await a.node.transport.identify(old.node.transport.address())).toBe('old');
  expect(await old.node.transport.identify(b.node.transport.address())).toBe('b');
});

it.each([{}, { clusterSecret: 'another secret, as long' }])(
  'identify with %j is rejected by a node with a secret',
  async (options) => {
    const [a, b] = await Promise.all([
      startNode(options, { nodeId: 'a' }),
      startNode({ clusterSecret }, { nodeId: 'b' }),
    ]);
    await expect(a.node.transport.identify(b.node.transport.address())).rejects.toMatchObject({
      code: 'RAFT_UNAUTHENTICATED',
    });
  },
);

it('identify tells a node that TLS fails with from an unused address', async () => {
  const withOwnAuthority = (nodeId) => {
    const pki = new OpensslFiles();
    onTestFinished(() => pki.remove());
    pki.issue(nodeId, { names: `DNS:${nodeId}` });
    const credentials = { cert: pki.text(`${nodeId}.crt`), key: pki.text(`${nodeId}.key`), ca: pki.text('root.crt') };
    return startNode({ tls: { credentials } }, { nodeId });
  };
  const [a, b, c] = (
    await Promise.all([withOwnAuthority('a'), withOwnAuthority('b'), startNode({ clusterSecret }, { nodeId: 'c' })])
  ).map(({ node }) => node);
  const place = b.transport.address();
  for (const [from, to] of [
    [a, b],
    [a, c],
    [c, b],
  ]) {
    await expect(from.transport.identify(to.transport.address())).rejects.toMatchObject({
      code: 'RAFT_UNAUTHENTICATED',
      message: expect.stringContaining('certificates from the same authority'),
    });
  }
  await b.stop();
  for (const { transport } of [a, c]) {
    await expect(transport.identify(place)).rejects.toMatchObject({ code: 'RAFT_CONNECTION_FAILED' });
  }
});

it('identify is rejected under the id of a connected peer, until that peer has stopped', async () => {
  const [a, b, twin] = (await Promise.all([...'abb'].map((nodeId) => startNode({}, { nodeId })))).map(
    ({ node }) => node,
  );
  a.knows(b);
  await a.sendUntilReceived(b, heartbeat(1));
  const identify = () => twin.transport.identify(a.transport.address());
  await expect(identify()).rejects.toThrow("a running node has the id 'b' already");
  await b.stop();
  await a.losesContact('b');
  expect(await identify()).toBe('a');
});

it('a stop ends a call of identify that gets no answer', async () => {
  const [{ node }, listener] = await Promise.all([startNode(), startListener()]);
  const pending = node.transport.identify({ address: '127.0.0.1', port: listener.port }).catch((error) => error);
  await node.stop();
  expect(await pending).toMatchObject({ code: 'RAFT_STOPPED' });
});

it('identify reaches each address of a name, although the resolver always puts the same first', async () => {
  const a = await startNode({}, { nodeId: 'a' });
  const { port } = a.node.transport.address();
  await startNode({ host: '127.0.0.2', port }, { nodeId: 'b' });
  const addresses = ['127.0.0.1', '127.0.0.2'].map((address) => ({ address, family: 4 }));
  using _lookup = vi.spyOn(dns, 'lookup').mockImplementation((_host, _options, done) => done(null, addresses));
  const found = new Set();
  for (let i = 0; i < 60 && found.size < 2; i++)
    found.add(await a.node.transport.identify({ address: 'all.test', port }));
  expect(found).toEqual(new Set('ab'));
});
