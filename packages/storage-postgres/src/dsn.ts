import { readFileSync } from 'node:fs';
import type { ConnectionOptions } from 'node:tls';
import { isLoopbackHost } from '@raft/base/helpers';
import type { OptionRule } from '@raft/core/storage';
import pg, { type ClientConfig } from 'pg';
import { parameterProblem } from './parameters.js';

/** Parameters of a DSN that name files, with the option of `tls.connect` that each is read into. */
const tlsFiles = { sslrootcert: 'ca', sslcert: 'cert', sslkey: 'key' } as const;

/** With any of these in the DSN, the driver replaces its option `ssl`. */
const tlsParameters = new Set(['ssl', 'sslmode', 'sslnegotiation', 'uselibpqcompat', ...Object.keys(tlsFiles)]);

const form = 'postgres://user:password@host:5432/database';
const malformed = `must have the form ${form}, with a port from 1 to 65535, and with / ? # @ % percent-encoded in the user and the password`;

function partsOf(dsn: string): { authority: string; path: string; query: string; fragment: string } {
  const [, authority = '', path = '', query = '', fragment = ''] =
    /^[^/]*\/\/([^/?#]*)([^?#]*)\??([^#]*)(.*)$/s.exec(dsn) ?? [];
  return { authority, path, query, fragment };
}

const parametersOf = (dsn: string): URLSearchParams => new URLSearchParams(partsOf(dsn).query);

const variableOf = (parameter: string): string => `PG${parameter.toUpperCase()}`;

/** No message quotes the DSN or the driver: in a malformed DSN, any part may be the password. */
export const isDsn: OptionRule = (dsn) => {
  if (typeof dsn !== 'string' || !/^postgres(ql)?:\/\//.test(dsn)) return 'must begin with postgres://';
  const { authority, path, query, fragment } = partsOf(dsn);
  const parameters = new URLSearchParams(query);
  // A password with an unencoded / ? or # ends the authority early: its parts would be shown as host and database.
  // Only the value of a parameter after a path, such as user=name@tenant, has a good reason for an @.
  const rest = [path, path === '' ? query : [...parameters.keys()], fragment].join();
  if (rest.includes('@') && !/@.+:\d+$/.test(authority)) return malformed;
  const hosts = [authority.slice(authority.lastIndexOf('@') + 1), parameters.get('host'), parameters.get('port')];
  if (hosts.some((host) => host?.includes(','))) {
    return 'must name one host, not a list. For failover, use a DNS name or a proxy that leads to the primary';
  }
  if (fragment !== '') return malformed;
  return driverProblem(dsn) ?? parameterProblem(parameters);
};

/** The host and port that the driver takes from the DSN and from its variables. */
const placeOf = (dsn: string): { readonly host: string; readonly port: number } =>
  new pg.Client({ connectionString: withoutTlsParameters(dsn), ssl: false, sslnegotiation: 'postgres' });

function driverProblem(dsn: string): string | undefined {
  try {
    const { port } = placeOf(dsn);
    return port >= 1 && port <= 65_535 ? undefined : malformed;
  } catch {
    return malformed;
  }
}

/** Validates the TLS parameters of a well-formed DSN. With the option `tls`, only its files matter. */
export function tlsProblem(given: string, hasOption: boolean): string | undefined {
  const dsn = withTlsDefaults(given, hasOption);
  for (const name of Object.keys(tlsFiles)) {
    const file = parametersOf(dsn).get(name);
    try {
      if (file) readFileSync(file);
    } catch (error) {
      const source = parametersOf(given).has(name) ? name : variableOf(name);
      return `the file that ${source} names cannot be read (${(error as NodeJS.ErrnoException).code})`;
    }
  }
  try {
    if (!hasOption) new pg.Client(dsn);
    return undefined;
  } catch {
    return 'sslmode=verify-ca needs sslrootcert, and sslnegotiation=direct needs TLS';
  }
}

function withoutTlsParameters(dsn: string): string {
  const { query } = partsOf(dsn);
  const kept = query
    .split('&')
    .filter((pair) => !new URLSearchParams(pair).keys().some((name) => tlsParameters.has(name)));
  return query === '' ? dsn : `${dsn.slice(0, dsn.indexOf('?'))}?${kept.join('&')}`;
}

/**
 * Adds `sslmode=verify-full` if the server is on another machine and no mode is given, because the driver would send the
 * password in plain text. With TLS, also adds the files of libpq's variables, which the driver does not read.
 */
function withTlsDefaults(dsn: string, hasOption: boolean): string {
  const given = parametersOf(dsn);
  const mode = given.get('sslmode') ?? given.get('ssl') ?? (process.env.PGSSLMODE || undefined);
  const { host } = placeOf(dsn);
  const isLocal = host.startsWith('/') || isLoopbackHost(host);
  const files = Object.keys(tlsFiles);
  const isPlain =
    mode === undefined ? isLocal && !files.some((name) => given.get(name)) : ['disable', '0'].includes(mode);
  if (isPlain && !hasOption) return dsn;
  const added = mode === undefined ? ['sslmode=verify-full'] : [];
  // With a file in the DSN, the driver takes this mode from `sslmode` alone.
  if (mode === 'no-verify' && !given.has('sslmode')) added.push('sslmode=no-verify');
  for (const name of files) {
    const file = process.env[variableOf(name)];
    // To libpq, `system` means the public authorities, which the driver trusts by default.
    if (file && file !== 'system' && !given.has(name)) added.push(`${name}=${encodeURIComponent(file)}`);
  }
  return added.length === 0 ? dsn : `${dsn}${dsn.includes('?') ? '&' : '?'}${added.join('&')}`;
}

/** Where and how the driver connects. The option `tls` overrides `sslmode`; files that the DSN names fill its gaps. */
export function targetOf(given: string, tls: ConnectionOptions | undefined): ClientConfig {
  const dsn = withTlsDefaults(given, tls !== undefined);
  const parameters = parametersOf(dsn);
  const enableChannelBinding = (parameters.get('channel_binding') ?? process.env.PGCHANNELBINDING) === 'prefer';
  if (tls === undefined) return { connectionString: dsn, enableChannelBinding };
  const files = Object.entries(tlsFiles).flatMap(([name, option]) => {
    const file = parameters.get(name);
    return file ? [[option, readFileSync(file, 'utf8')]] : [];
  });
  return {
    connectionString: withoutTlsParameters(dsn),
    enableChannelBinding,
    // A copy: the driver makes `key` non-enumerable in the object that it is given.
    ssl: { ...Object.fromEntries(files), ...tls },
    ...(parameters.get('sslnegotiation') === 'direct' && { sslnegotiation: 'direct' }),
  };
}
