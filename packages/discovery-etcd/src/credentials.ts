import { isLoopbackHost } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
import type { EtcdDiscoveryOptions } from './options.js';

/** Rejects credentials that would not be used, and a password that would cross the network in plain text by default. */
export function checkCredentials(endpoints: readonly string[], options: EtcdDiscoveryOptions): void {
  const problem = problemOf(endpoints, options);
  if (problem !== undefined) throw new RaftError('RAFT_INVALID_CONFIG', `invalid etcd options: ${problem}`);
}

function problemOf(endpoints: readonly string[], options: EtcdDiscoveryOptions): string | undefined {
  const { username, password, ca, cert, key } = options;
  if ((username === undefined) !== (password === undefined)) return 'username and password must be given together';
  if ((cert === undefined) !== (key === undefined)) return 'cert and key must be given together';
  if (endpoints.some((endpoint) => endpoint.startsWith('https:'))) return undefined;
  if ((ca ?? cert) !== undefined) return 'ca, cert and key need endpoints that start with https://';
  const exposed = endpoints.find(
    (endpoint) => !endpoint.includes('://') && !isLoopbackHost(endpoint.replace(/:\d+$/, '')),
  );
  if (password === undefined || exposed === undefined) return undefined;
  return `the password would be sent to ${exposed} in plain text: write https:// before it, or http:// if you trust the network`;
}
