import type { RaftEvent } from '@raft/core';

/** Kept in addition to the history, so that per-write events do not push them out. */
const maxNotableEvents = 100;
const maxChunkBytes = 64 * 1024;

interface Entry {
  readonly number: number;
  readonly event: RaftEvent;
  /** As a server-sent event. Encoded once, when the first client needs it. */
  bytes?: Buffer;
}

export interface Chunk {
  readonly bytes: Buffer;
  /** The number of the first event after it. */
  readonly next: number;
}

/** Any event but those that every write causes. */
export const isNotable = ({ type }: RaftEvent): boolean => !type.startsWith('log.');

/** The latest events of a node, numbered from 1, so that a client can resume where it was. */
export class EventLog {
  /** Makes the ids of one process differ from those of the next. */
  readonly #run = Date.now().toString(36);
  /** A ring: event `n` is at `n % size`. */
  readonly #history: Entry[] = [];
  readonly #notable: Entry[] = [];
  #count = 0;
  readonly #size: number;

  constructor(size: number) {
    this.#size = size;
  }

  /** The number that the next event gets. */
  get next(): number {
    return this.#count + 1;
  }

  add(event: RaftEvent): void {
    const entry = { number: ++this.#count, event };
    this.#history[entry.number % this.#size] = entry;
    if (isNotable(event) && this.#notable.push(entry) > maxNotableEvents) this.#notable.shift();
  }

  /** The number of the event after the one with this id; undefined if the id is not of this process. */
  after(id: string | undefined): number | undefined {
    const number = id?.startsWith(`${this.#run}-`) ? Number(id.slice(this.#run.length + 1)) : Number.NaN;
    return Number.isInteger(number) && number >= 0 && number <= this.#count ? number + 1 : undefined;
  }

  /** The number at which the last `count` notable events start. */
  recent(count: number): number {
    return this.#notable.slice(-count)[0]?.number ?? this.next;
  }

  /** Encodes events from the number `from` on, about 64 KiB at most. A comment reports those that are no longer kept. */
  read(from: number, onlyNotable: boolean): Chunk {
    const parts: Buffer[] = [];
    let length = 0;
    let next = from;
    for (const entry of this.#entries(from)) {
      if (length >= maxChunkBytes) break;
      if (!onlyNotable && entry.number > next) parts.push(Buffer.from(`: ${entry.number - next} events skipped\n\n`));
      next = entry.number + 1;
      if (onlyNotable && !isNotable(entry.event)) continue;
      const { number, event } = entry;
      entry.bytes ??= Buffer.from(
        `id: ${this.#run}-${number}\nevent: ${event.type}\ndata: ${JSON.stringify(event)}\n\n`,
      );
      parts.push(entry.bytes);
      length += entry.bytes.length;
    }
    return { bytes: Buffer.concat(parts), next };
  }

  *#entries(from: number): Generator<Entry> {
    const oldest = this.next - this.#size;
    yield* this.#notable.filter(({ number }) => number >= from && number < oldest);
    for (let number = Math.max(from, oldest); number < this.next; number++) yield this.#history[number % this.#size]!;
  }
}
