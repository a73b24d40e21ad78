import { createServer, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { forward, nodeRequest } from '../src/index.js';
import { portOf } from './support/cluster.js';

it.each([
  ['example.com:81', 'http://example.com:81/sum?of=all'],
  ['', 'http://localhost/sum?of=all'],
  ['no host', 'http://localhost/sum?of=all'],
  ['example.com/private', 'http://example.com/sum?of=all'],
])('reads the path of a request whose Host is %j', async (host, url) => {
  const server = createServer((message, response) => response.end(nodeRequest(message, response).url));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    const asked = { port: portOf(server.address()), path: '/sum?of=all', setHost: false, headers: { host } };
    const answer = await new Promise<string>((resolve, reject) => {
      const sent = request(asked, (response) => text(response).then(resolve, reject));
      sent.on('error', reject).end();
    });
    expect(answer).toBe(url);
  } finally {
    server.close();
  }
});

it('forward says that a parser has taken the body, and sends nothing', async () => {
  const paths = [];
  const server = createServer(async (message, response) => {
    paths.push(message.url);
    await text(message);
    const outcome = await forward(nodeRequest(message, response), origin, { nodeId: 'a', timeoutMs: 60_000 }).catch(
      (error) => error,
    );
    response.end(JSON.stringify(outcome));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => server.close().closeAllConnections());
  const origin = `http://127.0.0.1:${portOf(server.address())}`;
  const error = await (await fetch(`${origin}/add`, { method: 'POST', body: '[1]' })).json();
  expect(error).toMatchObject({ indeterminate: false, details: { reason: 'already-read' } });
  expect(paths).toEqual(['/add']);
});
