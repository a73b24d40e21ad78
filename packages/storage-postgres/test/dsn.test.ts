import { inspect } from 'node:util';
import { postgresStorage } from '@raft/storage-postgres';
import { afterEach, expect, it, vi } from 'vitest';

afterEach(() => void vi.unstubAllEnvs());

it.each([
  ['postgres://raft:hunter2@a:5432,b:5432/raft', 'one host'],
  ['postgres://raft:hunter2@a,b/raft?target_session_attrs=read-write', 'one host'],
  ['postgres://raft:hunter2@/raft?host=a,b', 'one host'],
  ['postgres://raft:hunter2@a:port/raft', 'must have the form'],
  ['postgres://raft:hunter2@a:70000/raft', 'must have the form'],
  ['postgres://raft:hunter2@a/raft?port=none', 'must have the form'],
  ['postgres://raft:hunter2@[::1/raft', 'must have the form'],
  ['postgres://raft:hunter2%ff@a/raft', 'percent-encoded'],
  ['postgres://raft:x#hunter2@a/raft', 'percent-encoded'],
  ['postgres://raft:12/hunter2@a/raft', 'percent-encoded'],
  ['postgres://raft:x@hunter2/y@a/raft', 'percent-encoded'],
  ['postgres://raft:x@hunter2?y@a/raft', 'percent-encoded'],
  ['postgres://raft:x@hunter2?y=z@a/raft', 'percent-encoded'],
  ['postgres://raft:hunter2@a/raft?sslrootcert=missing.pem', 'sslrootcert names cannot be read (ENOENT)'],
  ['postgres://raft:hunter2@a/raft?ssl=false', 'use sslmode'],
  ['postgres://raft:hunter2@a/raft?uselibpqcompat=true&sslmode=verify-ca', 'needs sslrootcert'],
  ['postgres://raft:hunter2@a/raft?sslnegotiation=quick', 'sslnegotiation must be'],
  ['postgres://raft:hunter2@a/raft?channel_binding=require', 'channel_binding is not supported'],
  ['postgres://raft:hunter2@a/raft?require_auth=scram-sha-256', 'use sslmode=verify-full'],
  ['postgres://raft:hunter2@a/raft?gssencmode=require', 'gssencmode is not supported'],
  ['postgres://raft:hunter2@a/raft?sslcrl=revoked.pem', 'use the option tls'],
  ['postgres://raft@a/raft?sslpassword=hunter2', 'sslpassword is not supported'],
  ['postgres://raft:hunter2@a/raft?sslMode=require', 'did you mean sslmode?'],
  ['postgres://raft:hunter2@a/raft?ssl_mode=require', 'did you mean sslmode?'],
  ['postgres://raft:hunter2@a/raft?sslmode=verify_full', 'sslmode must be verify-full or'],
  ['postgres://raft:hunter2@a/raft?sslmode=', 'sslmode must be'],
  ['postgres://raft:hunter2@a/raft?sslmode=require&sslmode=disable', 'given twice'],
  ['postgres://raft:hunter2@a/raft?ssl=true&sslmode=disable', 'contradict'],
  ['postgres://raft:hunter2@a/raft#sslmode=require', 'must have the form'],
  ['postgres://raft:hunter2@a?dbname=raft', 'is where the DSN leads without it'],
  ['postgres://raft:hunter2@a/raft?hostaddr=127.0.0.2', 'hostaddr is not supported'],
  ['postgres://raft:hunter2@a/raft?sslmode=verify-full&sslrootcert=system', 'for a public CA, remove it'],
  ['postgres://raft:hunter2@a/raft?schema=orders', 'schema is not supported by the driver: remove it (CHANGELOG.md'],
  ['postgres://raft:hunter2@a/raft?connect_timeout=5', 'storage.postgres.timeout'],
  ['postgres://raft:hunter2@a/raft?statement_timeout=5s', 'without a unit'],
  ['postgres://raft:hunter2@a/raft?target_session_attrs=standby', 'must be any or'],
  ['postgres://raft@a/raft?password=x&hunter2', '%26'],
  ['host=a user=raft password=hunter2', 'must begin with postgres://'],
])('the DSN %s is rejected with the cause, and without the password', async (dsn, cause) => {
  const error = await (async () => postgresStorage({ dsn, schema: 'n' }))().catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ code: 'RAFT_INVALID_CONFIG', message: expect.stringContaining(cause) });
  expect(inspect(error, { depth: 10 })).not.toContain('hunter2');
});

it.each([
  ['postgresql://raft:a,b%2F%40@db.example:6432/raft?application_name=x,y', 'db.example:6432/raft'],
  ['postgres://raft:p@ss@db.example/raft', 'db.example:5432/raft'],
  ['postgres://db.example:5432/raft?user=raft@tenant', 'db.example:5432/raft'],
  ['postgres://raft@db.example:5432/raft@tenant', 'db.example:5432/raft@tenant'],
  ['postgres://raft@a/raft?channel_binding=prefer&gssencmode=disable&target_session_attrs=read-write', 'a:5432/raft'],
  ['postgres://raft@[::1]:5432/raft', '::1:5432/raft'],
  ['postgres://raft@/raft?host=/run/postgresql', '/run/postgresql:5432/raft'],
  ['postgres://raft@%2Frun%2Fpostgresql/raft', '/run/postgresql:5432/raft'],
])('the DSN %s is accepted', (dsn, place) => {
  expect(postgresStorage({ dsn, schema: 'n' }).name).toBe(`PostgreSQL storage ${place} n`);
});

it.each([
  ['PGCHANNELBINDING', 'require'],
  ['PGREQUIREAUTH', 'scram-sha-256'],
  ['PGHOSTADDR', '127.0.0.2'],
  ['PGSERVICE', 'orders'],
  ['PGSSLMODE', 'verify_full'],
  ['PGSSLROOTCERT', 'missing.pem'],
])('the variable %s=%s is rejected by its name', (name, value) => {
  vi.stubEnv(name, value);
  expect(() => postgresStorage({ dsn: 'postgres://raft@a/raft', schema: 'n' })).toThrow(name);
});

it('a parameter overrides its variable', () => {
  vi.stubEnv('PGCHANNELBINDING', 'require');
  expect(postgresStorage({ dsn: 'postgres://raft@a/raft?channel_binding=disable', schema: 'n' }).schema).toBe('n');
});
