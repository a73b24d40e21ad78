import { isIP } from 'node:net';

export function isWildcard(host: string): boolean {
  return host === '0.0.0.0' || host === '::';
}

/** A wildcard address cannot be dialled, so use loopback instead. */
export function loopbackFor(host: string): string {
  if (!isWildcard(host)) return host;
  return isIP(host) === 6 ? '::1' : '127.0.0.1';
}
