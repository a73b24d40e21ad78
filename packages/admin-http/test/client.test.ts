import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it } from 'vitest';
import { adminClient } from '../src/index.js';
import { startCluster } from './support/cluster.js';

it("a proxy's error page is not taken for a response or a backup", async () => {
  const proxy = createServer((_, response) =>
    response.writeHead(502, { 'Content-Type': 'text/html' }).end('<h1>Bad Gateway</h1>'),
  );
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const client = adminClient({ url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}` });
  const unreached = { code: 'RAFT_CONNECTION_FAILED', message: expect.stringContaining('502') };
  await expect(client.status()).rejects.toMatchObject({ ...unreached, retryable: true });
  await expect(client.apply({ type: 'set', payload: {} })).rejects.toMatchObject({ ...unreached, indeterminate: true });
  for (const stream of [client.backup(), client.events()]) await expect(stream.next()).rejects.toMatchObject(unreached);
  expect(await (await client.send('GET', '/readyz')).text()).toContain('Bad Gateway');
  proxy.closeAllConnections();
  proxy.close();
});

it('events are streamed even with a history of 0', async () => {
  await using cluster = await startCluster(['a'], { eventHistory: 0 });
  const { client, node } = cluster.leader;
  const told = client.events();
  const first = told.next();
  // The stream may begin only now.
  let isTold = false;
  void first.then(() => (isTold = true));
  while (!isTold) {
    await node.apply({ type: 'set', payload: {} });
    await node.snapshot();
  }
  expect(await first).toMatchObject({ done: false, value: { nodeId: 'a' } });
  await told.return(undefined);
});
