import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { onTestFinished } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { SqliteMachine } from '../src/sqlite-machine.js';

const anything = { parse: (input) => input };
/** Runs each statement. One that begins with `?` may fail. */
export const runAll = (sql, texts) =>
  texts.map((text) => {
    try {
      return sql(text.replace(/^\?+/, ''));
    } catch (error) {
      if (!text.startsWith('?')) throw error;
      return 'failed';
    }
  });
const script = { input: anything, run: runAll };
/** For callers in the same process: the input is the code. */
const code = { input: anything, run: (sql, run) => run(sql) };
export const applicationOf = (...migrations) => ({ migrations, commands: { script, code }, queries: { script, code } });
export const callOf = (input) => ({ type: Array.isArray(input) ? 'script' : 'code', input });

export const folders = new WeakMap();

export function openIn(folder, application) {
  const machine = new SqliteMachine(join(folder, 'app.db'), application);
  folders.set(machine, folder);
  onTestFinished(() => machine.close());
  return machine;
}

/** The files as a kill would leave them. */
export function filesOf(machine) {
  const folder = newFolder();
  cpSync(folders.get(machine), folder, { recursive: true });
  return folder;
}

/** Calls `before` ahead of each statement and script, until the test ends. It can call `fail`. */
export function watchStatements(before) {
  const { prepare, exec } = DatabaseSync.prototype;
  const watched = (database, text, run) =>
    function (...args) {
      before(text, ({ rollsBack }) => {
        // After an error of the disk, SQLite undoes either the statement or the whole transaction.
        if (rollsBack && database.isTransaction) exec.call(database, 'ROLLBACK');
        throw Object.assign(new Error('the disk is full'), { code: 'ERR_SQLITE_ERROR', errcode: 13 });
      });
      return run.apply(this, args);
    };
  Object.assign(DatabaseSync.prototype, {
    prepare(text) {
      const statement = prepare.call(this, text);
      return Object.assign(statement, {
        all: watched(this, text, statement.all),
        run: watched(this, text, statement.run),
      });
    },
    exec(text) {
      return watched(this, text, exec).call(this, text);
    },
  });
  onTestFinished(() => void Object.assign(DatabaseSync.prototype, { prepare, exec }));
}
