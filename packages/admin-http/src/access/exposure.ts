import { RaftError } from '@raft/base';
import { isLoopbackHost } from '@raft/base/helpers';
import type { AdminServerOptions } from '../options.js';

/** Rejects the options of a server that would be open to more callers than they suggest. */
export function checkExposure(options: AdminServerOptions): void {
  const problem = options.access ? tokenProblem(options) : opennessProblem(options);
  if (problem !== undefined) throw new RaftError('RAFT_INVALID_CONFIG', problem);
}

function tokenProblem({ host = '127.0.0.1', access }: AdminServerOptions): string | undefined {
  const short = access?.shortTokens?.() ?? [];
  if (short.length === 0 || isLoopbackHost(host)) return undefined;
  const what = `the admin API would listen on ${host} with a token of fewer than 16 characters (${short.join(', ')})`;
  return `${what}: check that its variable is set, or make a new one with \`openssl rand -base64 32\``;
}

function opennessProblem({ host = '127.0.0.1', allowUnauthenticated, tls }: AdminServerOptions): string | undefined {
  if (allowUnauthenticated === true) return undefined;
  if (!isLoopbackHost(host)) {
    const what = `the admin API would listen on ${host} without authentication`;
    return `${what}: set the option access, listen on 127.0.0.1, or set allowUnauthenticated`;
  }
  if (tls === undefined || tls.mutual === false) return undefined;
  const { ca } = 'current' in tls.credentials ? tls.credentials.current : tls.credentials;
  if (ca === undefined) return undefined;
  return 'the admin API has an authority for client certificates, but would require none: set the option access, or tls.mutual: false';
}
