import { RaftError } from '@raft/core';
import { serverUrlProblem } from '@raft/core/discovery';
import type { EtcdDiscoveryOptions } from './options.js';

/** The endpoints as the client library takes them. Rejects any part of one that it would ignore or misread. */
export function endpointsOf({ endpoints = ['http://127.0.0.1:2379'] }: EtcdDiscoveryOptions): string[] {
  // gRPC would take a final slash, or a scheme in capitals, for a part of the host's name.
  const plain = endpoints.map((one) => one.replace(/\/$/, '').replace(/^https?:/i, (scheme) => scheme.toLowerCase()));
  const problem = listProblem(plain) ?? plain.map(endpointProblem).find(Boolean);
  if (problem !== undefined) throw new RaftError('RAFT_INVALID_CONFIG', `invalid etcd options: ${problem}`);
  return plain;
}

function listProblem(endpoints: readonly string[]): string | undefined {
  if (endpoints.length === 0) return 'endpoints must name at least one server';
  const isMixed = ['http://', 'https://'].every((scheme) => endpoints.some((one) => one.startsWith(scheme)));
  return isMixed ? 'endpoints mix http:// and https://, but the client uses one for all: choose one' : undefined;
}

function endpointProblem(endpoint: string): string | undefined {
  // In `unix://NAME`, gRPC would take the name for a host.
  if (/^unix:(\/|\/\/\/)?[^/]/.test(endpoint)) return undefined;
  const problem = serverUrlProblem(endpoint.includes('://') ? endpoint : `http://${endpoint}`);
  if (problem !== undefined) return `an endpoint ${problem}`;
  // Without a port, gRPC dials 443 whatever the scheme.
  return /^https:|:\d+$/.test(endpoint) ? undefined : 'an endpoint has no port: add it, as in etcd:2379';
}
