/** Sums a hash of each written row in `_raft.digest`. Triggers do that, so whatever undoes a write undoes its hash. */
import { crc32 } from 'node:zlib';
import type { Connection } from './connection.js';

/** The application's tables, except virtual ones, which can have no trigger. A function takes 127 arguments at most. */
const tables = `
  SELECT format('"%w"', t.name) AS name, t.wr AS lacksRowid,
    format('_raft_hash(%Q, %s)', t.name, group_concat(format('new."%w"', c.name) ORDER BY c.cid)) AS hash
  FROM pragma_table_list t, pragma_table_info(t.name, 'main') c
  WHERE t.schema = 'main' AND t.type = 'table' AND t.name NOT GLOB 'sqlite_*' AND t.name NOT GLOB '_raft*'
  GROUP BY t.name, c.cid / 100`;
const ownTriggers = "SELECT name FROM temp.sqlite_schema WHERE name GLOB '_raft_*'";
const add = (hash: unknown): string => `UPDATE _raft SET digest = (digest + ${hash}) & 0xffffffff`;

/** The function `_raft_hash`. It hashes twice, because a sum of plain CRCs would often miss two swapped values. */
export function hashOf(...values: unknown[]): number {
  const parts = values.map((value) => (value instanceof Uint8Array ? `x${crc32(value)}` : (value ?? '\0')));
  return crc32(String(crc32(parts.join('\x1f'))));
}

/** Starts the sum anew, from the migrations and a sample of the rows. Reading all rows would block the member. */
export function beginDigest({ sql, exec }: Connection): void {
  exec('UPDATE _raft SET digest = _raft_hash(scripts), digested = applied');
  for (const { name, hash } of sql(tables).filter(({ lacksRowid }) => !lacksRowid)) {
    exec(add(`(SELECT total(hash) FROM (SELECT ${hash} AS hash FROM ${name} AS new NOT INDEXED LIMIT 1000))`));
  }
}

/** Runs a change of the schema without the triggers, which would miss a new column and keep an old one in use. */
export function withoutTriggers<T>({ sql, exec, forgetStatements, inTransaction }: Connection, change: () => T): T {
  for (const { name } of sql(ownTriggers)) exec(`DROP TRIGGER temp.${name}`);
  forgetStatements();
  try {
    return change();
  } finally {
    // They are temporary, so the file stays usable without the function. A rollback has brought the old ones back.
    for (const [at, { name, hash }] of (inTransaction() ? sql(tables) : []).entries()) {
      const hashes = { INSERT: hash, UPDATE: hash, DELETE: `~${String(hash).replaceAll('new."', 'old."')}` };
      for (const [event, hash] of Object.entries(hashes)) {
        exec(`CREATE TEMP TRIGGER _raft_${event}_${at} AFTER ${event} ON main.${name} BEGIN ${add(hash)}; END`);
      }
    }
  }
}
