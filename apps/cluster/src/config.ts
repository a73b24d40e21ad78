import { readFile } from 'node:fs/promises';
import { isObject, messageOf } from '@raft/cli/launcher';
import type { Config } from '@raft/config';
import { parse } from 'yaml';

/** Where the map is served. */
export interface HttpConfig {
  /** Default `127.0.0.1`. */
  readonly host: string;
  /** Default 8000. */
  readonly port: number;
  /** Milliseconds after which a request gives up. Default 10 000. */
  readonly requestTimeoutMs: number;
  /** The largest request body. Default 1 MiB. */
  readonly maxBodyBytes: number;
}

/** A node's configuration file: `consensus` as docs/configuration.md has it, and `http` beside it. */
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

/** Reads `http` out of a configuration file. Throws an error whose message says what is wrong with it. */
export async function readHttpConfig(path: string): Promise<HttpConfig> {
  let document: unknown;
  try {
    document = parse(await readFile(path, 'utf8'));
  } catch (cause) {
    throw new Error(`cannot read the configuration ${path}: ${messageOf(cause)}`, { cause });
  }
  const http = isObject(document) ? (document.http ?? {}) : {};
  const problem = problemOf(http);
  if (problem !== undefined) throw new Error(`the configuration ${path} is wrong: ${problem}`);
  // Checked field by field just now.
  return { ...httpDefaults, ...(http as Partial<HttpConfig>) };
}

function problemOf(http: unknown): string | undefined {
  if (!isObject(http)) return 'http must be an object';
  for (const [name, value] of Object.entries(http)) {
    if (!Object.hasOwn(httpDefaults, name)) return `http.${name} is not known`;
    if (name === 'host' ? typeof value !== 'string' : !(typeof value === 'number' && value > 0)) {
      return `http.${name} must be a ${name === 'host' ? 'name or address' : 'positive number'}`;
    }
  }
  return undefined;
}

export function urlOf({ host, port }: Pick<HttpConfig, 'host' | 'port'>): string {
  return `http://${host.includes(':') ? `[${host}]` : host}:${port}`;
}
