/**
 * `npm start`: a cluster on this machine that serves until Ctrl-C.
 *
 *     node dist/start.js [--data DIR] [--fresh] [--port BASE] [--nodes N] [--check]
 */
import { type ClusterKind, launch, type MemberProcess, parseLaunchFlags, type Running } from '@raft/cli/launcher';
import { requestJson } from './launcher/http-client.js';
import { LocalCluster } from './launcher/local-cluster.js';
import { localMembers } from './launcher/ports.js';
import { table } from './launcher/table.js';

const kind: ClusterKind<LocalCluster> = {
  format: 'raft-cluster',
  defaultBase: 8_000,
  layout: localMembers,
  create: (options) => new LocalCluster(options),
  async writeAndRead(writer, reader, value, signal) {
    await requestJson(`${writer.url}/kv/start-check`, { method: 'PUT', body: value, signal });
    return ((await requestJson(`${reader.url}/kv/start-check`, { signal })) as { value: unknown }).value;
  },
  describe,
};
const defaultData = 'data/cluster';

const { port, data, ...flags } = parseLaunchFlags('npm start --', {
  port: `HTTP on BASE + 1, …, Raft on BASE + 101, …, the admin API on BASE + 201, … (default: ${kind.defaultBase})`,
  data: defaultData,
});
const out = (text: string): void => void process.stdout.write(text);
const note = (text: string): void => void process.stderr.write(text);
const outcome = await launch(kind, { ...flags, base: port, data: data ?? defaultData }, { out, note });
process.exitCode = { done: 0, failed: 1, interrupted: 130 }[outcome];

function adminUrlOf({ member }: MemberProcess): string {
  return `http://${member.host}:${member.adminPort}/consensus`;
}

async function describe({ cluster, leader, existed, checked }: Running<LocalCluster>): Promise<string> {
  const { keys } = await cluster.status(leader);
  const rows = cluster.members.map((member) => [
    member.id,
    member === leader ? 'leader' : 'follower',
    `${member.member.host}:${member.member.raftPort}`,
    member.url,
    adminUrlOf(member),
    String(member.pid),
  ]);
  const { members } = cluster;
  // Commands for followers still work after the leader is killed.
  const [follower = leader, other = follower] = members.filter((member) => member !== leader);
  const kill = process.platform === 'win32' ? 'taskkill /f /pid' : 'kill -9';
  const failover = `
See a failover: open the console, which ${follower.id} serves, and kill the leader, ${leader.id}:
  ${kill} ${leader.pid}
`;
  const dataFlag = data === undefined ? '' : `--data "${data}" `;
  const survivesLoss = members.length > cluster.quorum;
  const operators = adminUrlOf(follower);
  return `
${table(['id', 'role', 'raft', 'url', 'admin API', 'pid'], rows)}
  console: ${operators}/dashboard
  checked: ${checked}
  data: ${existed ? 'of an earlier run' : 'new'}, ${keys} ${keys === 1 ? 'key' : 'keys'}

Any node takes any request:
  curl -X PUT ${follower.url}/kv/greeting -d '"hello"'
  curl ${other.url}/kv/greeting
  curl ${other.url}/status

Operators ask the admin API of any node, with curl or the raft command:
  curl ${operators}/why
  node packages/cli/dist/cli.js --endpoint ${operators} status
${survivesLoss ? failover : ''}
Ctrl-C stops all nodes. The data stays; npm start -- ${dataFlag}--fresh starts over.
`;
}
