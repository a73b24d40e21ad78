/** Setups of HTTP servers: the admin API and forwarding, each beside the least that `node:http` needs for the same. */
import { Agent, request as send } from 'node:http';
import { loaderOf } from '../../compat/checkout.mjs';
import { until } from '../../processes/until.mjs';
import { Counter } from '../cluster/counter.mjs';
import { listen, loneNode, payloadOf } from './parts.mjs';

/** @param {import('./parts.mjs').Plan} plan */
async function mapNode(plan) {
  const { KvStateMachine } = await loaderOf(plan.root)('kv/index');
  const node = await loneNode(plan, { stateMachine: new KvStateMachine() });
  await node.apply({ type: 'set', key: 'read', value: payloadOf(plan) });
  return node;
}

/** The follower of two nodes in memory. @param {string} root */
async function follower(root) {
  const core = await loaderOf(root)('core/index');
  const network = new core.MemoryNetwork();
  const peers = [1, 2].map((port) => ({ id: `n${port}`, address: 'memory', port }));
  const nodes = peers.map(
    ({ id, port }) =>
      new core.RaftNode({
        nodeId: id,
        peers,
        stateMachine: new Counter(),
        transport: core.memoryTransport({ network, port }),
        storage: core.memoryStorage(),
        logger: core.silentLogger,
      }),
  );
  await Promise.all(nodes.map((node) => node.start()));
  return until('a node follows a leader', () => nodes.find((node) => node.leader !== null && !node.isLeader));
}

/** @satisfies {Record<string, import('./parts.mjs').Setup>} */
export const http = {
  async admin(plan) {
    const { adminServer } = await loaderOf(plan.root)('admin-http/index');
    await adminServer(await mapNode(plan), { port: plan.port }).start();
  },

  async bareAdmin(plan) {
    const node = await mapNode(plan);
    await listen(plan, (request, response) => {
      /** @type {Buffer[]} */
      const chunks = [];
      request.on('data', (chunk) => chunks.push(chunk));
      request.on('end', async () => {
        const { command, query } = JSON.parse(Buffer.concat(chunks).toString());
        const result = await (command ? node.apply(command) : node.read(query));
        response.setHeader('content-type', 'application/json').end(JSON.stringify(result));
      });
    });
  },

  /** Stands for the leader's application. */
  application: (plan) => listen(plan, (request, response) => request.resume().on('end', () => response.end('{}'))),

  async forwarding(plan) {
    const { requireLeader, toExpress } = await loaderOf(plan.root)('middleware/index');
    const handle = toExpress(requireLeader(await follower(plan.root), { mode: 'forward', urlOf: () => plan.url }));
    await listen(plan, (request, response) => handle(request, response, () => response.writeHead(500).end()));
  },

  async proxy(plan) {
    const [agent, { hostname, port }] = [new Agent({ keepAlive: true }), new URL(plan.url)];
    await listen(plan, (request, response) => {
      const { method, url: path, headers } = request;
      const onward = send({ agent, hostname, port, method, path, headers }, (answer) =>
        answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
      );
      request.pipe(onward.on('error', () => response.destroy()));
    });
  },
};
