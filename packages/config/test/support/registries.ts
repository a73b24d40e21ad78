import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type Config, loadConfig } from '@raft/config';
import { type Discovery, silentLogger } from '@raft/core';
import { onTestFinished } from 'vitest';
import { discoveryOf } from '../../src/node/discovery.js';

type DiscoveryKeys = NonNullable<Config['discovery']>;

/** The registry that these keys name, as a node gets it; it ends with the test. */
export async function registryWith(
  discovery: DiscoveryKeys,
  resilience: Config['resilience'] = {},
): Promise<Discovery> {
  const given: Config = { node_id: 'a', cluster_id: 'c', bind_addr: '10.0.0.1', discovery, resilience };
  const { config } = await loadConfig(given, { env: {} });
  const registry = await discoveryOf(config, { logger: silentLogger }, []);
  onTestFinished(() => registry!.stop());
  return registry!;
}

/** An HTTP server that records requests, and sends the same response to all, or none. */
export async function listener(answer: string | null, headers: Readonly<Record<string, string>> = {}) {
  const asked: string[] = [];
  const noted = async (request: IncomingMessage): Promise<void> => {
    let body = '';
    for await (const chunk of request) body += chunk;
    asked.push(`${request.method} ${request.url} ${JSON.stringify(request.headers)} ${body}`);
  };
  const server = createServer((request, response) => {
    void noted(request).then(() => {
      if (answer !== null) response.writeHead(200, { 'content-type': 'application/json', ...headers }).end(answer);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, asked };
}
