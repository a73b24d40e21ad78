import { once } from 'node:events';
import { createServer } from 'node:http';
import { inspect, parseArgs } from 'node:util';
import { adminServer } from '@raft/admin-http';
import type { PeerAddress } from '@raft/core';
import { instrument } from '@raft/observability';
import { adopt } from './adopt.js';
import { httpApi } from './http.js';
import { restore, type Settings, startMember } from './member.js';
import { shop } from './shop.js';

const usage = `usage: node main.js COMMAND --id ID --peers ID=HOST:PORT,… --dir DIR
  serve [--port 8000] [--admin-port 8080]   runs a member
  adopt FILE                                makes a cluster of this member from a copy of a database
  restore FILE                              makes this member's directory from a backup
CLUSTER_SECRET in the environment, the same on all members, keeps other peers out.`;

async function main(): Promise<void> {
  const text = { type: 'string' } as const;
  const options = { id: text, peers: text, dir: text, port: text, 'admin-port': text };
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const [command, file, ...rest] = positionals;
  if (!values.id || !values.peers || !values.dir || rest.length > 0) throw new Error(usage);
  const peers = values.peers.split(',').map(parsePeer);
  const self = peers.find(({ id }) => id === values.id);
  if (self === undefined) throw new Error(`--peers must include ${values.id}`);
  const settings = { dir: values.dir, self, peers, secret: process.env.CLUSTER_SECRET };

  if (command === 'serve' && !file) {
    return serve(
      settings,
      parsePort('--port', values.port ?? '8000'),
      parsePort('--admin-port', values['admin-port'] ?? '8080'),
    );
  }
  if (command === 'adopt' && file) await adopt(shop, file, settings);
  else if (command === 'restore' && file) await restore(file, settings);
  else throw new Error(usage);
  console.log(`${settings.dir} is ready: start ${self.id} with "serve"`);
}

function parsePeer(text: string): PeerAddress {
  const [, id, address, port] = /^([^=]+)=\[?(.+?)\]?:(\d+)$/.exec(text) ?? [];
  if (!id || !address || !port) throw new Error(`--peers: "${text}" is not ID=HOST:PORT`);
  return { id, address, port: parsePort('--peers', port) };
}

function parsePort(flag: string, text: string): number {
  if (!/^[1-9]\d*$/.test(text) || Number(text) > 65_535) throw new Error(`${flag}: "${text}" is not a port`);
  return Number(text);
}

async function serve(settings: Settings, port: number, adminPort: number): Promise<void> {
  const print = (fields: object, message: string) =>
    console.error(`${message} ${inspect(fields, { breakLength: Infinity })}`);
  const logger = { trace() {}, debug() {}, info() {}, warn: print, error: print };
  const { node, stop } = await startMember(shop, { ...settings, options: { logger } });
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => void node.stop());
  // Neither server asks for credentials, so both stay on loopback.
  const host = '127.0.0.1';
  const admin = adminServer(node, { host, port: adminPort, metrics: instrument(node).metrics });
  const server = createServer(httpApi(shop, node));
  try {
    await admin.start();
    await once(server.listen(port, host), 'listening');
    console.log(`${node.nodeId} serves http://${host}:${port}, and the admin API at ${admin.url}`);
    await node.closed;
  } finally {
    server.close().closeAllConnections();
    await admin.stop();
    await stop();
  }
}

await main().catch((error: Error) => {
  console.error(error.message);
  process.exitCode = 1;
});
