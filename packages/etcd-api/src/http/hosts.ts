import type { IncomingHttpHeaders } from 'node:http';
import { isFixedHost } from '@raft/base/helpers';
import { GrpcError, Status } from '../grpc/status.js';
import type { Settings } from '../options.js';

/**
 * Protects a loopback port from DNS rebinding: a page whose name resolves to 127.0.0.1 would count as same-origin. With
 * TLS, the certificate does that. Browsers speak HTTP/2 only over TLS, so `Host` is the only header to check.
 */
export function foreignHostError({ host }: IncomingHttpHeaders, settings: Settings): GrpcError | undefined {
  if (host === undefined || settings.tls !== undefined || settings.allowUnauthenticated === true) return undefined;
  if (isFixedHost(host.toLowerCase().replace(/:\d*$/, ''))) return undefined;
  const next = 'use 127.0.0.1, or behind a proxy set etcd_api.allow_unauthenticated (allowUnauthenticated in code)';
  return new GrpcError(Status.permissionDenied, `this host name is not allowed: ${next}`);
}
