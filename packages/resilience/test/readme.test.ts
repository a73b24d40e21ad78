import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, vi } from 'vitest';
import { optionsTest, quickStartTest } from '../../../tooling/vitest/readme.js';

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');
const readme = read('../README.md');

quickStartTest(new URL('..', import.meta.url), () => import('./quick-start.js'), ['hello']);

it('the circuit breaker example of the README is test/circuit-example.ts, and gets an answer at the third attempt', async () => {
  expect(readme).toContain(`\`\`\`ts\n${read('./circuit-example.ts')}\`\`\``);
  vi.spyOn(console, 'log').mockReturnValue();
  let requests = 0;
  const server = createServer((request, response) => {
    if (++requests < 3) request.socket.destroy();
    else response.end('hello');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { get } = await import('./circuit-example.js');
  expect(await get(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)).toBe('hello');
  server.closeAllConnections();
  server.close();
});

optionsTest(new URL('..', import.meta.url));
