import { expect, it } from 'vitest';
import { type AdminServer, adminServer } from '../src/index.js';
import { newNode } from './support/single-node.js';

const expectClosed = (server: AdminServer): void => expect(() => server.url).toThrow('not known until it has started');

it.each(['start stop', 'stop start stop', 'start stop start stop'])('no port is open after %s', async (calls) => {
  const server = adminServer(newNode(), { port: 0 });
  await Promise.all(calls.split(' ').map((call) => server[call as 'start' | 'stop']()));
  expectClosed(server);
});

it('await using stops the server', async () => {
  const server = adminServer(newNode(), { port: 0 });
  {
    await using disposed = server;
    await disposed.start();
  }
  expectClosed(server);
});
