import { CommandRejected, RaftError, type StateMachine, type WatchContext, type Watcher } from '@raft/core';

/** Appends every command to a list, so that a repeated or reordered one shows. Its result is the length of the list. */
export class Journal implements StateMachine {
  entries: { readonly index: number; readonly command: unknown }[] = [];
  readonly watchers = new Set<WatchContext>();
  /** How many batches the watchers have taken. */
  taken = 0;

  get commands(): unknown[] {
    return this.entries.map(({ command }) => command);
  }

  apply({ index, command }: { readonly index: number; readonly command: unknown }): number {
    if (command === 'reject') throw new CommandRejected('not this one', { why: 'asked to' });
    this.entries.push({ index, command });
    for (const watcher of this.watchers) watcher.notify();
    return this.entries.length;
  }

  query(query: unknown): unknown {
    if (query === 'last') return this.entries.at(-1)?.command;
    if (query === 'map') return { nested: new Map([[1, 2]]) };
    return typeof query === 'number' ? 'x'.repeat(query) : this.entries.length;
  }

  /** The events are the commands, one in each batch. */
  openWatch(query: unknown, context: WatchContext): Watcher {
    if (query === 'compacted') throw new RaftError('RAFT_COMPACTED', 'too old', { details: { oldest: 7 } });
    let next = context.from;
    this.watchers.add(context);
    return {
      take: () => {
        const entry = query === 'nothing' ? undefined : this.entries.find(({ index }) => index >= next);
        if (entry === undefined) return { events: [] };
        next = entry.index + 1;
        this.taken++;
        return { events: [entry.command], through: entry.index };
      },
      close: () => void this.watchers.delete(context),
    };
  }

  async *snapshot(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(JSON.stringify(this.entries));
  }

  async restore(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
    const chunks: Uint8Array[] = [];
    for await (const chunk of snapshot) chunks.push(chunk);
    this.entries = JSON.parse(Buffer.concat(chunks).toString());
  }
}
