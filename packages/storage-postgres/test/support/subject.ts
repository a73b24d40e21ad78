import { postgresStorage } from '@raft/storage-postgres';
import type { StorageSubject } from '@raft/testing/storage';
import pg from 'pg';
import type { Service } from '../../../../tooling/services/index.mjs';

let schemas = 0;

/** `@raft/storage-postgres` on one server, for the kit. A place is the name of a schema. */
export function postgresSubject(server: () => Service, script: () => string): StorageSubject<string> {
  const dsn = (): string => server().url;
  return {
    name: 'postgresStorage',
    setup: () => `node_${++schemas}`,
    storage: (schema) => postgresStorage({ dsn: dsn(), schema, lockTimeoutMs: 10_000 }),
    async teardown(schema) {
      const client = new pg.Client(dsn());
      await client.connect();
      await client.query(`DROP SCHEMA IF EXISTS ${schema} CASCADE`);
      await client.end();
    },
    capabilities: {
      threads: true,
      child: (schema) => ({ script: script(), args: [dsn(), schema] }),
      async outage() {
        await server().halt();
        return () => server().start();
      },
      server: () => server().process?.pid ?? 0,
    },
    timeoutMs: 120_000,
  };
}
