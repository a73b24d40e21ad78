import type { Config, Sections, SectionTypes } from '@raft/config';

/** Where the map is served. */
export interface HttpConfig {
  /** Default `127.0.0.1`. */
  readonly host: string;
  /** Default 8000. */
  readonly port: number;
  /** The timeout of a request, in milliseconds. Default 10 000. */
  readonly requestTimeoutMs: number;
  /** The largest request body. Default 1 MiB. */
  readonly maxBodyBytes: number;
}

/** A node's configuration file: `consensus` (see docs/reference/configuration.md), and `http` beside it. */
export interface NodeConfig {
  readonly http?: Partial<HttpConfig>;
  readonly consensus: Config;
}

const httpDefaults: HttpConfig = {
  host: '127.0.0.1',
  port: 8_000,
  requestTimeoutMs: 10_000,
  maxBodyBytes: 1024 * 1024,
};

/** The section that this application adds to the file. `@raft/config` reads and checks it with the rest. */
export const sections = {
  http: { host: 'address', port: 'port', requestTimeoutMs: 'duration', maxBodyBytes: 'size' },
} as const satisfies SectionTypes & { http: Record<keyof HttpConfig, string> };

export const httpConfigOf = ({ http }: Sections): HttpConfig => ({ ...httpDefaults, ...http });

export function urlOf({ host, port }: Pick<HttpConfig, 'host' | 'port'>, scheme = 'http'): string {
  return `${scheme}://${host.includes(':') ? `[${host}]` : host}:${port}`;
}
