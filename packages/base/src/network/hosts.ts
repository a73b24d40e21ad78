import { isIP } from 'node:net';

/** Whether only this machine can be reached at `host`: a name, an IP address, or the `hostname` of a URL. */
export function isLoopbackHost(host: string): boolean {
  return /^(?:localhost|::1|\[::1\]|(?:::ffff:)?127\.[\d.]+)$/i.test(host);
}

/** Whether the `hostname` of a URL is an IP address or under `localhost`, so that no DNS server decides where it leads. */
export function isFixedHost(hostname: string): boolean {
  return /(?:^|\.)localhost$/.test(hostname) || isIP(hostname.replace(/[[\]]/g, '')) !== 0;
}

/** Whether a request to this URL would cross a network without TLS. */
export function isPlainOnNetwork(url: string): boolean {
  const { protocol, hostname } = new URL(url);
  return protocol === 'http:' && !isLoopbackHost(hostname);
}

/** As in a URL: an IPv6 address is in brackets. */
export function hostAndPort(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
