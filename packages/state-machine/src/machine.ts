import { buffer } from 'node:stream/consumers';
import { type AppliedEntry, CommandRejected, type EntryContext, RaftError, type StateMachine } from '@raft/core';
import { copyOf, decode, encode } from './codec.js';
import { change, view } from './transaction.js';
import type { Commands, Definition, Message, Queries } from './types.js';
import { digestOf } from './values.js';

export type AnyDefinition<S> = Omit<Definition<S, Commands<S>, Queries<S>, unknown>, 'schemas'>;

/** The own property `name`: a message's type is its sender's text, and may be `constructor`. */
export function own<T>(table: Readonly<Record<string, T>> | undefined, name: string): T | undefined {
  return table !== undefined && Object.hasOwn(table, name) ? table[name] : undefined;
}

function unknownType(kind: string, message: Message, known: object = {}): string {
  return `unknown ${kind} '${String(message?.type)}'; send { type, payload } with one of: ${Object.keys(known).join(', ')}`;
}

export class Machine<S> implements StateMachine<Message, unknown, Message, unknown> {
  readonly version: number;
  private state: S;

  constructor(private readonly definition: AnyDefinition<S>) {
    this.version = definition.version ?? 1;
    this.state = copyOf(definition.initial);
  }

  validate(command: Message): void {
    const { commands } = this.definition;
    if (own(commands, command?.type) === undefined)
      throw new CommandRejected(unknownType('command', command, commands));
  }

  versionOf(command: Message): number {
    return own(this.definition.since, command?.type) ?? 1;
  }

  apply({ command, wallTime = 0, version = this.version, ...entry }: AppliedEntry<Message>): unknown {
    this.validate(command);
    const handler = this.definition.commands[command.type]!;
    try {
      const context = { ...entry, wallTime, version };
      const { state, result } = change(this.state, (draft) => handler(draft, command.payload as never, context));
      this.state = state;
      return result;
    } catch (error) {
      throw error instanceof CommandRejected
        ? error
        : new CommandRejected(error instanceof Error ? error.message : String(error));
    }
  }

  onVersionChange({ previousVersion, ...entry }: EntryContext & { readonly previousVersion: number }): void {
    // Integer keys come in ascending order.
    for (const [key, migrate] of Object.entries(this.definition.migrate ?? {})) {
      const version = Number(key);
      if (version <= previousVersion || version > entry.version) continue;
      this.state = change(this.state, (draft) => migrate(draft, { ...entry, version })).state;
    }
  }

  query(query: Message): unknown {
    const { queries } = this.definition;
    const handler = own(queries, query?.type);
    if (handler === undefined) throw new RaftError('RAFT_INVALID_COMMAND', unknownType('query', query, queries));
    return view(this.state, (draft) => handler(draft, query.payload as never));
  }

  digest(): number {
    return digestOf(this.state);
  }

  snapshot(): AsyncIterable<Uint8Array> {
    const bytes = encode(this.state);
    return (async function* () {
      yield bytes;
    })();
  }

  async restore(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
    this.state = decode(await buffer(snapshot));
  }
}
