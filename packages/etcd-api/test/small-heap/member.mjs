import { adminServer } from '@raft/admin-http';
import { memoryStorage, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import { accessControl, tokenAuthenticator } from '@raft/security';
import { tcpTransport } from '@raft/transport-tcp';
import { serve } from '../../../../tooling/processes/serve.mjs';
import { etcdServer } from '../../dist/index.js';

let node;
/** In processor time, so that a busy machine does not lengthen it. */
let longestPauseMs = 0;
let lastTurn = process.cpuUsage();
setInterval(() => {
  const { user, system } = process.cpuUsage(lastTurn);
  longestPauseMs = Math.max(longestPauseMs, (user + system) / 1_000);
  lastTurn = process.cpuUsage();
}, 2);

serve({
  async start({ id, port, adminPort, etcdPort, peers, maxBodyBytes }) {
    const parts = {
      stateMachine: new KvStateMachine(),
      storage: memoryStorage(),
      transport: tcpTransport({ host: '127.0.0.1', port }),
    };
    // Only a member that is dead or blocked for seconds fails the test, however slow the machine is.
    node = new RaftNode({ nodeId: id, peers, ...parts, electionTimeoutMinMs: 5_000, electionTimeoutMaxMs: 6_000 });
    const tokens = ['read', 'write'].map((role) => ({ token: `${role}-token`, role, name: role }));
    const access = accessControl({ authenticator: tokenAuthenticator({ tokens }) });
    await Promise.all([
      node.start(),
      adminServer(node, { port: adminPort, access, maxBodyBytes }).start(),
      etcdServer(node, { port: etcdPort }).start(),
    ]);
  },
  isLeader: () => node.isLeader,
  report() {
    const pauseMs = Math.round(longestPauseMs);
    longestPauseMs = 0;
    return { state: node.state, pauseMs, heapMiB: Math.round(process.memoryUsage().heapUsed / 2 ** 20) };
  },
});
