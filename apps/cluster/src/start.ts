/**
 * `npm start`: a cluster on this machine that serves until Ctrl-C.
 *
 *     node dist/start.js [--data DIR] [--fresh] [--port BASE] [--nodes N] [--check]
 */
import { parseArgs } from 'node:util';
import { type LaunchOptions, launch, limits, messageOf, type Running } from '@raft/cli/launcher';
import { requestJson } from './launcher/http-client.js';
import { LocalCluster } from './launcher/local-cluster.js';
import { localMembers } from './launcher/ports.js';
import { table } from './launcher/table.js';

const usage = `usage: npm start -- [options]
  --data DIR    where the data is kept. Default ./data/cluster
  --fresh       delete that data and start over
  --port BASE   HTTP on BASE + 1, …, the nodes' own protocol on BASE + 101, …, operators on BASE + 201, … Default 8000
  --nodes N     1 to 9 nodes. Default 3
  --check       start, write through one node, read through another, and stop
`;
const out = (text: string): void => void process.stdout.write(text);
const note = (text: string): void => void process.stderr.write(text);

try {
  const options = readOptions();
  if (options === undefined) out(usage);
  else process.exitCode = { done: 0, failed: 1, interrupted: 130 }[await serve(options)];
} catch (error) {
  note(`${messageOf(error)}\n`);
  process.exitCode = 1;
}

function readOptions(): LaunchOptions | undefined {
  const { values } = parseArgs({
    options: {
      data: { type: 'string', default: 'data/cluster' },
      fresh: { type: 'boolean', default: false },
      check: { type: 'boolean', default: false },
      port: { type: 'string' },
      nodes: { type: 'string' },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  if (values.help) return undefined;
  const base = wholeNumber('--port', values.port, 1, limits.base);
  const nodes = wholeNumber('--nodes', values.nodes, 1, limits.nodes);
  return { data: values.data, fresh: values.fresh, base, nodes, check: values.check };
}

function wholeNumber(name: string, text: string | undefined, min: number, max: number): number | undefined {
  if (text === undefined) return undefined;
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= min && value <= max) return value;
  throw new Error(`${name} must be a whole number from ${min} to ${max}, not '${text}'\n${usage}`);
}

function serve(options: LaunchOptions): ReturnType<typeof launch> {
  return launch(
    {
      format: 'raft-cluster',
      defaultBase: 8_000,
      layout: localMembers,
      create: (clusterOptions) => new LocalCluster(clusterOptions),
      async writeAndRead(writer, reader, value, signal) {
        await requestJson(`${writer.url}/kv/start-check`, { method: 'PUT', body: value, signal });
        return ((await requestJson(`${reader.url}/kv/start-check`, { signal })) as { value: unknown }).value;
      },
      describe,
    },
    options,
    { out, note },
  );
}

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
  const { host, adminPort } = members[0]!.member;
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

Ctrl-C stops all nodes. The data stays; npm start -- --fresh starts over.
`;
}
