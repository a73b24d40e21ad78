import { isIP } from 'node:net';

/** @internal */
export function hostAndPort(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

export function isWildcard(host: string): boolean {
  return host === '0.0.0.0' || host === '::';
}

export function isLoopback(host: string): boolean {
  return /^(?:localhost|::1)$/i.test(host) || (isIP(host) === 4 && host.startsWith('127.'));
}

/** A wildcard address cannot be dialled, so use loopback instead. */
export function loopbackFor(host: string): string {
  if (!isWildcard(host)) return host;
  return isIP(host) === 6 ? '::1' : '127.0.0.1';
}
