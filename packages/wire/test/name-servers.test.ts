import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { nameServers } from '../src/names/name-servers.js';

const responseCodes = { SERVFAIL: 2, NXDOMAIN: 3 };

/** A name server that sends each query back with an error code, or is silent. */
async function serve(behaviour) {
  const socket = createSocket('udp4').on('message', (query, { port, address }) => {
    if (behaviour === 'silent') return;
    query.writeUInt16BE(0x8180 | responseCodes[behaviour], 2);
    socket.send(query, port, address);
  });
  onTestFinished(() => void socket.close());
  await once(socket.bind(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${socket.address().port}`;
}

it.each([
  [['silent', 'NXDOMAIN'], 'ENOTFOUND'],
  [['SERVFAIL', 'silent', 'NXDOMAIN'], 'ENOTFOUND'],
  [['SERVFAIL', 'SERVFAIL'], 'ESERVFAIL'],
])('a query to the servers %j ends with %s', async (behaviours, code) => {
  const servers = nameServers(await Promise.all(behaviours.map(serve)));
  await expect(servers.resolve4('b.lan.test')).rejects.toMatchObject({ code });
});

it('a query to silent servers can be cancelled', async () => {
  const servers = nameServers([await serve('silent'), await serve('silent')]);
  const query = servers.resolve4('b.lan.test');
  servers.cancel();
  await expect(query).rejects.toMatchObject({ code: 'ECANCELLED' });
});
