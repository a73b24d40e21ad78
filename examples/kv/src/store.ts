import { json } from 'node:stream/consumers';
import { type AppliedEntry, CommandRejected, type StateMachine } from '@raft/core';

export type Command = { op: 'set'; key: string; value: string } | { op: 'delete'; key: string };

// The limits keep a snapshot within one string. They decide how the log is applied, so all members need the same.
const maxKeys = 10_000;
const maxKeyLength = 256;
const maxValueLength = 4_096;

/** The replicated state: every member applies the same commands to its own copy. */
export class Store implements StateMachine<Command, null, string, string | null> {
  private data = new Map<string, string>();

  /** Keeps a malformed command out of the log. The admin API passes on any JSON. */
  validate(command: unknown): void {
    const { op, key, value } = (command ?? {}) as Record<string, unknown>;
    if (op !== 'set' && op !== 'delete') throw new CommandRejected("op must be 'set' or 'delete'");
    if (typeof key !== 'string' || key === '' || key.length > maxKeyLength) {
      throw new CommandRejected(`key must be a string of 1 to ${maxKeyLength} characters`);
    }
    if (op === 'set' && (typeof value !== 'string' || value.length > maxValueLength)) {
      throw new CommandRejected(`value must be a string of at most ${maxValueLength} characters`);
    }
  }

  /** Any throw other than `CommandRejected` would stop every member. */
  apply({ command }: AppliedEntry<Command>): null {
    this.validate(command); // a member with other code may have proposed it
    if (command.op === 'delete') this.data.delete(command.key);
    else if (this.data.has(command.key) || this.data.size < maxKeys) this.data.set(command.key, command.value);
    else throw new CommandRejected(`the store has its maximum of ${maxKeys} keys: delete one first`);
    return null;
  }

  query(key: string): string | null {
    return this.data.get(key) ?? null;
  }

  async *snapshot(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(JSON.stringify([...this.data]));
  }

  async restore(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
    this.data = new Map((await json(snapshot)) as [string, string][]);
  }
}
