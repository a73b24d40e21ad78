import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, it, onTestFinished } from 'vitest';
import { Connection } from '../src/connection/connection.js';
import { raft } from './support/shell.js';

const env = { RAFT_TOKEN: 't'.repeat(32) };

/** A server that rejects every request. `exposed` leads to it, but is no loopback address. */
async function recorder() {
  const tokens = [];
  const server = createServer(({ headers }, response) => {
    if (headers.authorization !== undefined) tokens.push(headers.authorization);
    response.writeHead(401).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  const { port } = server.address();
  return { tokens, local: `127.0.0.1:${port}`, exposed: `0.0.0.0:${port}` };
}

it('sends the token beyond loopback in plain text only to an endpoint with http://', async () => {
  const { tokens, local, exposed } = await recorder();
  for (const { code, notes } of [
    await raft(['status', '--endpoint', exposed], env),
    await raft(['kv', 'get', 'a'], { ...env, RAFT_ENDPOINT: `http://${local},${exposed}` }),
    await raft(['context', 'add', 'a', '--endpoint', exposed, '--dry-run'], env),
  ]) {
    expect([code, notes]).toEqual([
      1,
      expect.stringContaining(
        `pass --cacert, or write the endpoint as http://${exposed} if you trust the network. See docs/`,
      ),
    ]);
  }
  expect(tokens).toEqual([]);
  await raft(['status', '--endpoint', `http://${exposed}`], env);
  expect(tokens).not.toEqual([]);
});

it('sends the token to an advertised plain URL only if one of its own endpoints is such a URL', async () => {
  const { tokens, local, exposed } = await recorder();
  const ask = async (endpoint) => {
    const io = { env, signal: new AbortController().signal, noteLine() {} };
    const connection = await Connection.open({ endpoint: [endpoint], timeout: 10_000 }, io);
    await connection.statusOf({ id: 'b', adminUrl: `http://${exposed}/consensus` });
    return tokens.length;
  };
  expect([await ask(local), await ask(`http://${local}`), await ask(`http://${exposed}`)]).toEqual([0, 0, 1]);
});
