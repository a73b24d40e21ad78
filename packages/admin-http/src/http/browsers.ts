import { RaftError } from '@raft/base';
import { isFixedHost } from '@raft/base/helpers';
import { isForbiddenWrite, type PlainRequest } from '@raft/middleware';

export function rejectForeignPages(request: PlainRequest, allowedOrigins: readonly string[]): void {
  if (!isForbiddenWrite(request, allowedOrigins)) return;
  const origin = request.headers.get('origin') ?? '';
  const message = `the origin ${origin} is not allowed to make changes; to allow it, add it to corsOrigins`;
  throw new RaftError('RAFT_FORBIDDEN', message);
}

/**
 * Protects a loopback server from DNS rebinding: a page whose name resolves to 127.0.0.1 would count as same-origin.
 */
export function rejectForeignNames({ url }: PlainRequest): void {
  const { hostname } = new URL(url);
  if (isFixedHost(hostname)) return;
  const next = 'use 127.0.0.1, or set the option access, or set allowUnauthenticated behind a proxy';
  throw new RaftError('RAFT_FORBIDDEN', `the host name ${hostname} is not allowed: ${next}`);
}
