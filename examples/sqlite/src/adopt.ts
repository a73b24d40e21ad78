import { existsSync, renameSync, rmSync } from 'node:fs';
import { dirname, resolve, sep } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { MemoryNetwork, memoryTransport, RaftNode } from '@raft/core';
import { databaseIn, draftOf, makeDirectory, type Settings, startNode, storageIn } from './member.js';
import { type Application, connect, resetBookkeeping, type Sql, sync } from './sqlite-machine.js';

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
    await bootstrap(application, { ...settings, dir: draft });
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

/** Refuses a schema with which a command would stop every member. */
function prepare({ migrations }: Application, path: string): void {
  const [{ sql, exec, close }, model] = [connect(path), connect(':memory:')];
  try {
    exec(`BEGIN; ${resetBookkeeping} COMMIT`);
    const version = Number(sql('SELECT version FROM _raft')[0]?.version);
    for (const script of migrations.slice(0, version)) model.exec(script);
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

function columnsOf(sql: Sql): unknown[] {
  const text = "SELECT lower(t.name || '.' || c.name) AS name FROM sqlite_schema t, pragma_table_info(t.name) c";
  return sql(text).map(({ name }) => name);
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
