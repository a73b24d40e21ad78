import { existsSync, renameSync, rmSync } from 'node:fs';
import { dirname, resolve, sep } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { MemoryNetwork, memoryTransport, RaftNode } from '@raft/core';
import { quoted } from './machine/connection.js';
import { databaseIn, draftOf, makeDirectory, type Settings, startNode, storageIn } from './member.js';
import { type Application, connect, resetBookkeeping, type Sql, SqliteMachine, sync } from './sqlite-machine.js';

/**
 * Makes a new cluster of one member from a copy of `file`. No entry of its log has those data, so the start of the log is
 * removed: every other member then needs a copy of the database. The directory gets its name only after that.
 */
export async function adopt(application: Application, file: string, settings: Settings): Promise<void> {
  const { dir } = settings;
  if (existsSync(dir)) throw new Error(`${dir} exists: adopt into a new directory`);
  const draft = draftOf(dir);
  if (resolve(file).startsWith(draft + sep)) throw new Error(`${file} is an unfinished copy: adopt the original`);
  rmSync(draft, { recursive: true, force: true });
  makeDirectory(draft);
  try {
    copy(file, databaseIn(draft));
    prepare(application, databaseIn(draft));
    migrate(application, databaseIn(draft));
    await bootstrap(application, { ...settings, dir: draft });
    checkDeterminism(databaseIn(draft), settings);
  } catch (cause) {
    rmSync(draft, { recursive: true });
    throw new Error(`cannot adopt ${file}, which is unchanged: ${(cause as Error).message}`, { cause });
  }
  sync(draft);
  renameSync(draft, dir);
  sync(dirname(draft));
}

/** Unlike a copy of the file, this includes what is still in its WAL. */
function copy(from: string, to: string): void {
  const source = connect(from, { readOnly: true });
  try {
    source.sql('VACUUM INTO ?', to);
  } finally {
    source.close();
  }
  sync(to);
}

/** Refuses a schema that does not suit the migrations, or with which commands would stop every member or be slow. */
function prepare({ migrations }: Application, path: string): void {
  const [{ sql, exec, close }, model] = [connect(path), connect(':memory:')];
  try {
    exec(`BEGIN; ${resetBookkeeping} COMMIT`);
    const version = Number(sql('SELECT version FROM _raft')[0]?.version);
    try {
      for (const script of migrations.slice(0, version)) model.exec(script);
    } catch (cause) {
      const next =
        'Leave out the tables that SQLite makes itself, such as sqlite_sequence and those of a full-text index';
      throw new Error(`a migration fails on an empty database: ${(cause as Error).message}. ${next}`, { cause });
    }
    const columns = columnsOf(sql);
    const missing = columnsOf(model.sql).filter((column) => !columns.includes(column));
    if (missing.length > 0)
      throw new Error(`it lacks ${missing.join(', ')}. Make the first migration match its schema`);
    const triggers = "SELECT name FROM sqlite_schema WHERE type = 'trigger'";
    const unknown = sql(triggers).find(({ name }) => model.sql(`${triggers} AND name = ?`, String(name)).length === 0);
    if (unknown) throw new Error(`no migration has its trigger ${unknown.name}. Add it to the first one, or drop it`);
    const [dangling] = sql(`SELECT t.name FROM sqlite_schema t, pragma_foreign_key_list(t.name) k
      WHERE lower(k."table") NOT IN (SELECT lower(name) FROM sqlite_schema)`);
    if (dangling) throw new Error(`${dangling.name} has a foreign key to a missing table. Create that table first`);
    const [deferred] = sql("SELECT name FROM sqlite_schema WHERE sql LIKE '%DEFERRABLE%INITIALLY%DEFERRED%'");
    if (deferred) throw new Error(`${deferred.name} has a deferred foreign key. Make it an immediate one`);
  } finally {
    close();
    model.close();
  }
}

/** Left to a node, a migration that fails would only be logged, and the adoption would wait for ever. */
function migrate(application: Application, path: string): void {
  const machine = new SqliteMachine(path, application);
  try {
    machine.onVersionChange({ index: 0, version: machine.version, wallTime: Date.now() });
  } finally {
    machine.close();
  }
}

function columnsOf(sql: Sql): unknown[] {
  const text = "SELECT lower(t.name || '.' || c.name) AS name FROM sqlite_schema t, pragma_table_info(t.name) c";
  return sql(text).map(({ name }) => name);
}

const dateCall = String.raw`\b(date|time|datetime|julianday|unixepoch|strftime|timediff)\W?\s*\(\s*`;
/** The ways in which SQL reads the clock, the time zone or a random value. A date function without a date means now. */
const varying = new RegExp(
  [
    String.raw`(?<![."[\x60])\bcurrent_(timestamp|date|time)\b`,
    String.raw`\b(random|randomblob|total_changes)\W?\s*\(`,
    String.raw`${dateCall}(\)|'subsec|[^;]*(?<!=\s*)['"](now|localtime|utc)['"])`,
    String.raw`\bstrftime\W?\s*\(\s*'[^']*'\s*(\)|,\s*'subsec)`,
  ].join('|'),
  'i',
);

/** The words in a comment, or in a message of `RAISE`, do not count. */
function varies(text: string): boolean {
  const code = text.replace(quoted, (part) => {
    if (/^[-/]/.test(part)) return ' ';
    return /^'(?!\w*'$)/.test(part) ? "''" : part;
  });
  return varying.test(code);
}

/** A command can avoid a default or a view that differs between members, but no trigger. */
function checkDeterminism(path: string, { options }: Settings): void {
  const { sql, close } = connect(path);
  const found: string[] = [];
  try {
    type Row = { type: string; name: string; text: string };
    for (const { type, name, text } of sql<Row>(
      'SELECT type, name, sql AS text FROM sqlite_schema WHERE sql NOT NULL',
    )) {
      if (!varies(text)) continue;
      if (type === 'trigger') {
        const next = 'Drop it in a migration, and let the commands set those values';
        throw new Error(`its trigger ${name} uses the clock or random values, so members would differ. ${next}`);
      }
      const columns = 'SELECT name, dflt_value AS text FROM pragma_table_info(?) WHERE dflt_value NOT NULL';
      const defaults = type === 'table' ? sql<Row>(columns, name).filter((column) => varies(column.text)) : [];
      found.push(...defaults.map((column) => `the default of ${name}.${column.name}`));
      if (varies(defaults.reduce((rest, column) => rest.replace(column.text, ''), text)))
        found.push(`the ${type} ${name}`);
    }
  } finally {
    close();
  }
  if (found.length === 0) return;
  const message = `the clock or random values are used by ${found.join(', ')}. Members differ if a command relies on that, except for CURRENT_TIMESTAMP, CURRENT_DATE and CURRENT_TIME: let the commands set those values`;
  if (options?.logger) options.logger.warn({}, message);
  else console.warn(message);
}

async function bootstrap(application: Application, { dir, self, options }: Settings): Promise<void> {
  // Nobody can reach this transport, so nobody gets the log while it is complete.
  const transport = memoryTransport({ network: new MemoryNetwork(), port: self.port });
  const { node, stop } = await startNode(application, {
    dir,
    self,
    peers: [self],
    options: { ...options, transport, trailingLogs: 0 },
  });
  try {
    await node.barrier({ timeoutMs: 3_600_000 });
    while (node.failure === null && node.clusterInfo().applicationVersion !== application.migrations.length)
      await sleep(10);
    if (node.failure !== null) throw node.failure;
    await node.snapshot();
    // A synced write after the compaction makes that durable too.
    await node.barrier();
  } finally {
    await stop();
  }
  const { firstIndex } = await RaftNode.inspect(storageIn(dir));
  if (firstIndex <= 2) throw new Error('the log was not compacted. Turn compaction on');
}
