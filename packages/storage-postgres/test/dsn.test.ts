import { inspect } from 'node:util';
import { postgresStorage } from '@raft/storage-postgres';
import { expect, it } from 'vitest';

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
  ['postgres://raft@[::1]:5432/raft', '::1:5432/raft'],
  ['postgres://raft@/raft?host=/run/postgresql', '/run/postgresql:5432/raft'],
  ['postgres://raft@%2Frun%2Fpostgresql/raft', '/run/postgresql:5432/raft'],
])('the DSN %s is accepted', (dsn, place) => {
  expect(postgresStorage({ dsn, schema: 'n' }).name).toBe(`PostgreSQL storage ${place} n`);
});
