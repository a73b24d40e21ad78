import { RaftError } from '@raft/core';
import { serverUrlProblem } from '@raft/core/discovery';
import type { ConsulDiscoveryOptions } from './options.js';

const localAgent = 'http://127.0.0.1:8500';

/** The URLs of the agents. Rejects any part of an address that would not be used. */
export function urlsOf({ url }: ConsulDiscoveryOptions): string[] {
  const urls = [url ?? localAgent].flat();
  const problem = url === undefined ? variableProblem() : urls.map(serverUrlProblem).find(Boolean);
  if (problem !== undefined) throw new RaftError('RAFT_INVALID_CONFIG', `invalid Consul options: url ${problem}`);
  return urls;
}

/** Consul's own clients would follow these variables to another agent than the default, or use TLS. */
function variableProblem(): string | undefined {
  const { CONSUL_HTTP_ADDR: address, CONSUL_HTTP_SSL: tls = '' } = process.env;
  const isElsewhere = address && !/^(http:\/\/)?(127\.0\.0\.1|localhost):8500\/?$/.test(address);
  const variable = isElsewhere ? 'CONSUL_HTTP_ADDR' : /^(1|t|true)$/i.test(tls) ? 'CONSUL_HTTP_SSL' : undefined;
  return variable && `is missing, and ${variable} is not read: set url, or discovery.endpoints`;
}
