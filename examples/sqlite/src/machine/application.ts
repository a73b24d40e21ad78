import type { EntryContext } from '@raft/core';

export type Parameter = string | number | bigint | boolean | Uint8Array | null | undefined;
/** Runs one statement, and returns its rows. Each text stays prepared, so pass all values as parameters. */
export type Sql = <Row = Record<string, string | number | null>>(text: string, ...parameters: Parameter[]) => Row[];
export type Call = { readonly type: string; readonly input: unknown };

export interface Operation<Input = unknown> {
  /** Throws for bad input, as a schema of zod does. A command gets its input as it was sent, without defaults or transforms. */
  readonly input: { parse(input: unknown): Input };
  /** The version of the schema that it was first released with. Never raise it: branch on `entry.version` instead. */
  readonly since?: number;
}

export interface Command<Input = unknown> extends Operation<Input> {
  /** Must be synchronous and deterministic, and return JSON. A throw rejects the command and undoes its writes. */
  run(sql: Sql, input: Input, entry: EntryContext): unknown;
}

export interface Query<Input = unknown> extends Operation<Input> {
  /** Its `sql` only reads. */
  run(sql: Sql, input: Input): unknown;
}

export interface Application {
  /** The SQL that makes version 1 of the schema, then version 2, and so on. Only ever append. */
  readonly migrations: readonly string[];
  readonly commands: Readonly<Record<string, Command>>;
  readonly queries: Readonly<Record<string, Query>>;
}
