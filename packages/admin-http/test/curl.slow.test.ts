import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { startCluster } from './support/cluster.js';

const run = promisify(execFile);
const metrics = () => ({ contentType: 'text/plain', body: 'raft_term 1\n' });
const json = '-H "Content-Type: application/json"';

/** What operators have in their notes, in the order in which it is done here. */
const lines = [
  ['curl http://localhost:8080/consensus/health', /"healthy"/],
  ['curl http://localhost:8080/consensus/status', /"cluster"/],
  ['curl http://localhost:8080/consensus/nodes', /"node-3"/],
  ['curl http://localhost:8080/consensus/leader', /"leaderId"/],
  ['curl http://localhost:8080/consensus/metrics', /^raft_/],
  [
    `curl -X POST http://localhost:8080/consensus/add-node ${json} -d '{"node_id": "node-4", "address": "10.0.1.13", "port": 7000}'`,
    /"index"/,
  ],
  [`curl -X POST http://localhost:8080/consensus/remove-node ${json} -d '{"node_id": "node-4"}'`, /"index"/],
  [
    `curl -X POST http://localhost:8080/consensus/transfer-leadership ${json} -d '{"target_node_id": "node-2"}'`,
    /"leader":"node-2"/,
  ],
  ['curl -X POST http://localhost:8080/consensus/snapshot', /"bytes"/],
] as const;

it('the customary curl lines work as they are', async () => {
  await using cluster = await startCluster(['node-1', 'node-2', 'node-3'], { metrics });
  const joining = await cluster.add('node-4', 7_000);
  await joining.node.start();
  const { url } = cluster.members[0]!.server;
  for (const [line, answer] of lines) {
    const here = line.replace('http://localhost:8080/consensus', url).replace('10.0.1.13', 'memory');
    const { stdout } = await run('bash', ['-c', `${here} --silent`]);
    expect(stdout, line).toMatch(answer);
  }
});
