import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, vi } from 'vitest';
import { importBlock, optionsTest, quickStartTest } from '../../../tooling/vitest/readme.js';

quickStartTest(new URL('..', import.meta.url), ['hello']);

it('the circuit breaker example of the README gets an answer at the third attempt', async () => {
  vi.spyOn(console, 'log').mockReturnValue();
  let requests = 0;
  const server = createServer((request, response) => {
    if (++requests < 3) request.socket.destroy();
    else response.end('hello');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { get } = await importBlock(new URL('..', import.meta.url), 'README.md', '## Retries and circuit breakers');
  expect(await get(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)).toBe('hello');
  server.closeAllConnections();
  server.close();
});

optionsTest(new URL('..', import.meta.url));
