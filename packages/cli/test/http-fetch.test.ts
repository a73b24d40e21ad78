import { once } from 'node:events';
import { Agent, createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { httpFetch } from '../src/connection/http-fetch.js';

const fetch = httpFetch(() => new Agent());
const change = { method: 'POST', headers: { Authorization: 'Bearer a' }, body: '{}' };

/** Redirects `/STATUS?URL`, and otherwise describes the request. */
async function serve(): Promise<string> {
  const server = createServer(async (message, response) => {
    const [, status, location] = /^\/(\d+)\??(.*)/.exec(message.url) ?? [];
    if (status !== undefined)
      return response.writeHead(Number(status), { location: location || message.url }).end('moved');
    response.end(JSON.stringify([message.method, message.headers.authorization, await text(message)]));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${server.address().port}`;
}

it.each([301, 302, 303, 307, 308])(
  "a redirect with %i is followed as by Node's fetch, which keeps the token at its origin",
  async (status) => {
    const [own, other] = [await serve(), await serve()];
    for (const target of ['/end', `${other}/end`]) {
      const outcomeOf = async (send) => {
        const response = await send(`${own}/${status}?${target}`, change);
        return [response.url, response.redirected, await response.json()];
      };
      expect(await outcomeOf(fetch)).toEqual(await outcomeOf(globalThis.fetch));
    }
  },
);

it('a loop of redirects ends', async () => {
  await expect(fetch(`${await serve()}/307`)).rejects.toMatchObject({ cause: { message: 'more than 20 redirects' } });
});

it('a request that still waits for its connection can be cancelled', async () => {
  const agent = Object.assign(new Agent(), { createConnection() {} });
  const aborter = new AbortController();
  const outcome = httpFetch(() => agent)('http://127.0.0.1/', { signal: aborter.signal });
  aborter.abort(new Error('cancelled'));
  await expect(outcome).rejects.toThrow('cancelled');
});
