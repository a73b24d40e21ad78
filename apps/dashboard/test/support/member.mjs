/** One node with the map and its admin API. */
import { adminServer } from '@raft/admin-http';
import { cron, lock, queue, readWriteLock } from '@raft/coordination';
import { memoryStorage, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { accessControl, tokenAuthenticator } from '@raft/security';
import { tcpTransport } from '@raft/transport-tcp';
import { serve } from '../../../../tooling/processes/serve.mjs';

let node;

async function start({ id, port, adminPort, peers }) {
  node = new RaftNode({
    nodeId: id,
    peers,
    adminUrl: `http://127.0.0.1:${adminPort}/consensus`,
    stateMachine: new KvStateMachine(),
    storage: memoryStorage(),
    transport: tcpTransport({ host: '127.0.0.1', port }),
    // A browser on the same cores must not cause an election.
    electionTimeoutMinMs: 2_500,
    electionTimeoutMaxMs: 3_500,
  });
  const tokens = ['read', 'admin'].map((role) => ({ name: role, role, token: `${role}-token` }));
  const access = accessControl({ authenticator: tokenAuthenticator({ tokens }) });
  await adminServer(node, { port: adminPort, access }).start();
  await node.start();
}

/** The first node adds a member, and makes the data that the tests look at. */
async function populate(added) {
  await node.addNode(added.id, added.address, added.port, { metadata: added.metadata, timeoutMs: 60_000 });
  const kv = new KvClient(node);
  await lock(kv, 'deploy/eu', { ttlMs: 600_000 });
  lock(kv, 'deploy/eu', { ttlMs: 600_000 }).catch(() => {});
  const table = readWriteLock(kv, 'table');
  for (const _ of [1, 2]) await table.read({ ttlMs: 600_000 });
  table.write({ ttlMs: 600_000 }).catch(() => {});
  cron(kv, 'report', '0 7 * * *', () => Promise.reject(new Error('no paper')), {
    timeZone: 'Asia/Tokyo',
    onError() {},
  });
  const mails = queue(kv, 'mail/eu');
  await mails.pushMany([{ to: added.metadata.zone }, { to: 'bob' }], { attempts: 1 });
  for (const _ of [1, 2]) await (await mails.take()).nack();
  await mails.pushMany(Array.from({ length: 30 }, (_, i) => ({ number: i })));
}

serve({ start, populate });
