/**
 * `npm start`: a cluster on this machine that serves until Ctrl-C.
 *
 *     node dist/start.js [--data DIR] [--fresh] [--port BASE] [--nodes N] [--check]
 */
import { type ClusterKind, launch, parseLaunchFlags, type Running } from '@raft/cli/launcher';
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

async function describe({ cluster, leader, existed, checked }: Running<LocalCluster>): Promise<string> {
  const { keys } = await cluster.status(leader);
  const rows = cluster.members.map((member) => [
    member.id,
    member === leader ? 'leader' : 'follower',
    `${member.member.host}:${member.member.raftPort}`,
    member.url,
    String(member.pid),
    member.files.folder,
  ]);
  const { members } = cluster;
  const at = (i: number): string => members[i % members.length]!.url;
  // The console of a follower goes on when the leader is killed.
  const follower = members.find((member) => member !== leader) ?? leader;
  const { host, adminPort } = follower.member;
  const kill = process.platform === 'win32' ? 'taskkill /f /pid' : 'kill -9';
  const failover = `
See a failover: open the console, which ${follower.id} serves, and kill the leader, ${leader.id}:
  ${kill} ${leader.pid}
`;
  const survivesLoss = members.length > cluster.quorum;
  const operators = `http://${host}:${adminPort}/consensus`;
  return `
${table(['id', 'role', 'raft', 'url', 'pid', 'data'], rows)}
  console: ${operators}/dashboard
  checked: ${checked}
  data: ${existed ? 'of an earlier run' : 'new'}, ${keys} ${keys === 1 ? 'key' : 'keys'}

Any node takes any request:
  curl -X PUT ${at(0)}/kv/greeting -d '"hello"'
  curl ${at(1)}/kv/greeting
  curl ${at(2)}/status

Operators ask any node at /consensus, with curl or the raft command:
  curl ${operators}/why
  node packages/cli/dist/cli.js --endpoint ${operators} status
${survivesLoss ? failover : ''}
Ctrl-C stops all nodes. The data stays; npm start -- --fresh starts over.
`;
}
