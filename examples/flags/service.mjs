// One instance of a service for feature flags: node service.mjs ID PEERS PORT FOLDER

import { queue } from '@raft/coordination';
import { RaftError } from '@raft/core';
import { compose, rejectCrossSite, rejectForeignHosts, toExpress } from '@raft/middleware';
import { joinCluster } from '@raft/node';
import express from 'express';
import { flags } from './flags.mjs';

const [id = 'a', peers = 'a=127.0.0.1:7001', port = '3000', dir = 'data'] = process.argv.slice(2);
const { WEBHOOK_URL } = process.env;
if (!WEBHOOK_URL) throw new Error('set WEBHOOK_URL to the address that gets each change');
const cluster = await joinCluster({ id, peers, dir, machines: { flags } });
const { kv, machines, stop } = cluster;

queue(kv, 'webhooks').work(async ({ id: jobId, value, signal }) => {
  // A job runs again if its instance dies, so the receiver gets a key by which it can tell a repeat.
  const headers = { 'content-type': 'application/json', 'idempotency-key': jobId };
  const response = await fetch(WEBHOOK_URL, { method: 'POST', headers, body: JSON.stringify(value), signal });
  await response.body?.cancel();
  if (!response.ok) throw new Error(`the webhook has responded with ${response.status}`);
});

const app = express();
// Keeps other sites' pages out. A real service would also check who may change a flag.
app.use(toExpress(compose(rejectForeignHosts(), rejectCrossSite())));
app.get('/', (_, response) => response.sendFile('page.html', { root: import.meta.dirname }));

app.put('/flags/:name', express.json(), async (request, response) => {
  const { percent, afterMs } = request.body ?? {};
  try {
    await machines.flags.apply('set', { name: request.params.name, percent, afterMs });
    response.sendStatus(204);
  } catch (error) {
    const { httpStatus, message } = RaftError.from(error);
    response.status(httpStatus).type('text').send(message);
  }
});

// A browser reconnects by itself, to any instance, and names the last event that it has.
app.get('/events', async (request, response) => {
  const ended = new AbortController();
  const { signal } = ended;
  // A watch is silent on a member that is cut off. So the stream ends now and then, and the next begins with a read.
  const timer = setTimeout(() => ended.abort(), 60_000);
  response.on('close', () => ended.abort()).writeHead(200, { 'content-type': 'text/event-stream' });
  response.flushHeaders();
  /** @type {(event: string, index: number, data: unknown) => void} */
  const send = (event, index, data) =>
    response.write(`event: ${event}\nid: ${index}\ndata: ${JSON.stringify(data)}\n\n`);
  try {
    const all = await machines.flags.read('all', undefined, { signal });
    const last = Number(request.headers['last-event-id']) || all.index;
    if (last === all.index) send('all', last, all.value);
    for await (const { events, index } of kv.watchBatches({ prefix: 'changes/', from: last + 1, signal })) {
      const changes = events.flatMap((event) => (event.type === 'put' ? [event.value] : []));
      send('changes', index, changes);
    }
  } catch (error) {
    // The browser was away for longer than the map's history reaches, so it must start over.
    if (RaftError.from(error).code === 'RAFT_COMPACTED') response.write('id:\n\n');
  } finally {
    clearTimeout(timer);
    response.end();
  }
});

const server = app.listen(Number(port), '127.0.0.1', (error) => {
  if (error) throw error;
  console.log(
    `${id} serves http://127.0.0.1:${port} as process ${process.pid}${cluster.isLeader ? ' and is the leader' : ''}`,
  );
});

function shutDown() {
  server.close(() => stop().then(() => process.exit()));
  // The streams of events never end by themselves.
  setTimeout(() => server.closeAllConnections(), 1_000).unref();
}
for (const signal of ['SIGINT', 'SIGTERM', 'SIGBREAK']) process.on(signal, shutDown);
process.on('message', (message) => message === 'shutdown' && shutDown());
