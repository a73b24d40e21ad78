import type { AppliedEntry, StateMachine } from '@raft/core';

/** A number, or text that counts by its length: commands of any size. */
export type Addend = number | string;

/** Adds up what it is given. */
export class Sum implements StateMachine<Addend, number, null, number> {
  private total = 0;

  /** Snapshots have this many bytes. */
  constructor(private readonly snapshotBytes = 16) {}

  apply({ command }: AppliedEntry<Addend>): number {
    this.total += typeof command === 'number' ? command : command.length;
    return this.total;
  }

  query(): number {
    return this.total;
  }

  snapshot(): AsyncIterable<Uint8Array> {
    const bytes = Buffer.from(String(this.total).padEnd(this.snapshotBytes));
    return (async function* () {
      yield bytes;
    })();
  }

  async restore(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
    const chunks: Uint8Array[] = [];
    for await (const chunk of snapshot) chunks.push(chunk);
    this.total = Number(Buffer.concat(chunks).toString());
  }
}
