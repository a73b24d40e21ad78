import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { echo } from './support/echo.js';

it('an event stream outlasts the request timeout', async () => {
  const { raw, server, node } = await echo({ requestTimeoutMs: 200, maxEventStreams: 1 });
  const { body } = await fetch(`${server.url}/events`);
  expect(await raw('')).toContain('408');
  const second = await fetch(`${server.url}/events`);
  expect([second.status, second.headers.get('retry-after')]).toEqual([429, '5']);
  await node.apply(1);
  await node.stop();
  expect(await text(body)).toContain('event: log.');
});
