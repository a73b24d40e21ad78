import { readFileSync } from 'node:fs';
import type { ConnectionOptions } from 'node:tls';
import type { OptionRule } from '@raft/core/storage';
import pg, { type ClientConfig } from 'pg';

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
  for (const name of Object.keys(tlsFiles)) {
    const file = parameters.get(name);
    try {
      if (file) readFileSync(file);
    } catch (error) {
      return `the file that ${name} names cannot be read (${(error as NodeJS.ErrnoException).code})`;
    }
  }
  return driverProblem(dsn);
};

function driverProblem(dsn: string): string | undefined {
  try {
    const { port } = new pg.Client(withoutTlsParameters(dsn));
    return port >= 1 && port <= 65_535 ? undefined : malformed;
  } catch {
    return malformed;
  }
}

/** Validates the TLS parameters of a well-formed DSN. They matter only without the option `tls`. */
export const hasValidTls: OptionRule = (dsn) => {
  try {
    const { ssl }: { ssl: unknown } = new pg.Client(String(dsn));
    return typeof ssl === 'string' && ssl !== '' ? 'ssl must be true, 1 or 0; or use sslmode' : undefined;
  } catch {
    return 'sslmode=verify-ca needs sslrootcert, and sslnegotiation must be postgres, or direct together with TLS';
  }
};

function withoutTlsParameters(dsn: string): string {
  const { query } = partsOf(dsn);
  const kept = query.split('&').filter((pair) => !tlsParameters.has(pair.split('=')[0] ?? ''));
  return query === '' ? dsn : `${dsn.slice(0, dsn.indexOf('?'))}?${kept.join('&')}`;
}

/** Where and how the driver connects. The option `tls` overrides `sslmode`; files that the DSN names fill its gaps. */
export function targetOf(dsn: string, tls: ConnectionOptions | undefined): ClientConfig {
  if (tls === undefined) return { connectionString: dsn };
  const parameters = new URLSearchParams(partsOf(dsn).query);
  const files = Object.entries(tlsFiles).flatMap(([name, option]) => {
    const file = parameters.get(name);
    return file ? [[option, readFileSync(file, 'utf8')]] : [];
  });
  return {
    connectionString: withoutTlsParameters(dsn),
    // A copy: the driver makes `key` non-enumerable in the object that it is given.
    ssl: { ...Object.fromEntries(files), ...tls },
    ...(parameters.get('sslnegotiation') === 'direct' && { sslnegotiation: 'direct' }),
  };
}
