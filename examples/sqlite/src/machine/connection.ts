/** A connection of `node:sqlite` that checks its statements and values. It enforces foreign keys. */
import { DatabaseSync, type SQLInputValue } from 'node:sqlite';
import { CommandRejected } from '@raft/core';
import type { Sql } from './application.js';
import { hashOf } from './digest.js';

export type Connection = ReturnType<typeof connect>;
/** Strings, quoted names and comments. One pass finds them all, because each can contain the start of another. */
export const quoted = /'[^']*'|"[^"]*"|`[^`]*`|\[[^\]]*\]|--[^\n]*|\/\*.*?(?:\*\/|$)/gs;
/** The first word of a statement, after any comments. */
export const verbOf = (text: string): string => /^(?:[\s;]|--[^\n]*|\/\*.*?(?:\*\/|$))*(\w*)/s.exec(text)![1]!;

/** `now` replaces the clock of `CURRENT_TIMESTAMP`, `CURRENT_DATE` and `CURRENT_TIME`. */
export function connect(path: string, { readOnly = false, now = Date.now } = {}) {
  const database = new DatabaseSync(path, { readOnly });
  database.function('_raft_hash', { varargs: true, useBigIntArguments: true }, hashOf);
  const timestamp = () => new Date(now()).toISOString().replace('T', ' ').slice(0, 19);
  database.function('current_timestamp', timestamp);
  database.function('current_date', () => timestamp().slice(0, 10));
  database.function('current_time', () => timestamp().slice(11));
  const prepared = new Map<string, ReturnType<typeof prepare>>();
  const prepare = (text: string) => {
    const statement = database.prepare(text.toWellFormed());
    // node:sqlite would ignore the rest.
    if (verbOf(text.slice(statement.sourceSQL.length))) throw new Error('more than one statement');
    statement.setReadBigInts(true);
    const found = text.replace(quoted, ' ').match(/\?\d*|(?:[:@]|(?<![\w$\x80-\uffff])\$)[\w$\x80-\uffff]+/g) ?? [];
    return { statement, placeholders: found, hasRows: statement.columns().length > 0 };
  };
  /** Binds copies of the parameters, so that the statement can be run again later. */
  const bind = (text: string, parameters: unknown[]) => {
    const { statement, placeholders, hasRows } = prepared.get(text) ?? prepared.set(text, prepare(text)).get(text)!;
    const values = valuesFor(placeholders, parameters) as SQLInputValue[];
    return { values, run: () => (hasRows ? statement.all(...values).map(toRow) : statement.run(...values) && []) };
  };
  return {
    bind,
    sql: ((text, ...parameters) => bind(text, parameters).run()) as Sql,
    exec: (script: string): void => database.exec(script.toWellFormed()),
    isPrepared: (text: string): boolean => prepared.has(text),
    /** After a change of the schema, a prepared statement may have the wrong columns, or fail only when it runs. */
    forgetStatements: (): void => prepared.clear(),
    inTransaction: (): boolean => database.isOpen && database.isTransaction,
    close: (): void => void (database.isOpen && database.close()),
  };
}

/** Whether an error comes from this member's disk, memory or file. Every member gets the others alike. */
export function isLocal(error: unknown): boolean {
  const { code, errcode, syscall } = Object(error);
  if (error instanceof RangeError && error.message === 'Array buffer allocation failed') return true;
  // SQLITE_ERROR, SQLITE_TOOBIG, SQLITE_CONSTRAINT and SQLITE_MISMATCH depend only on the statement and the data.
  if (code === 'ERR_SQLITE_ERROR') return ![1, 18, 19, 20].includes(errcode & 0xff);
  return syscall !== undefined || /^ERR_MEMORY/.test(code);
}

/** Requires a value for each placeholder, where `node:sqlite` would bind NULL. */
function valuesFor(placeholders: string[], parameters: unknown[]): unknown[] {
  const names = placeholders.filter((name) => name !== '?');
  const isPlain = names.length === 0 && !parameters.some(Array.isArray);
  if (isPlain && parameters.length === placeholders.length) return parameters.map(toValue);
  const record = parameters.find((parameter) => Object.prototype.toString.call(parameter) === '[object Object]');
  const listed = parameters.filter((parameter) => record === undefined || parameter !== record).flat();
  // Without an object of named values, `?1` is the first parameter.
  const given = Object(record ?? (names.length > 0 && [null, ...listed.splice(0)]));
  const keys = names.map((name) => (name in given ? name : name.slice(1)));
  const isComplete = listed.length + names.length === placeholders.length && keys.every((key) => key in given);
  if (!isComplete) throw new TypeError(`give one string, number, Buffer or null for each of (${placeholders})`);
  const named = keys.map((key) => [key.replace(/^[?:@$]/, ''), toValue(given[key])]);
  return [Object.fromEntries(named), ...listed.map(toValue)];
}

function toValue(value: unknown): unknown {
  // A slice keeps its whole string in memory, and joining makes a new one.
  if (typeof value === 'string') return ` ${value}`.slice(1).toWellFormed();
  if (typeof value === 'number' || typeof value === 'bigint' || value == null) return value ?? null;
  if (typeof value === 'boolean') return BigInt(value);
  if (ArrayBuffer.isView(value)) return Buffer.from(new Uint8Array(value.buffer, value.byteOffset, value.byteLength));
  throw new TypeError(`SQLite cannot store a value of type ${value.constructor?.name}: convert it to a string`);
}

function toRow(row: object): object {
  const copy: Record<string, unknown> = { ...row };
  for (const name in copy) {
    if (copy[name] instanceof Uint8Array) copy[name] = Buffer.from(copy[name]);
    if (typeof copy[name] !== 'bigint') continue;
    // A number would round an integer above 2^53.
    copy[name] = Number(copy[name]);
    if (!Number.isSafeInteger(copy[name])) throw new CommandRejected(`${name} is too large: CAST it AS TEXT`);
  }
  return copy;
}
