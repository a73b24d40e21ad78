import type { Change } from './change.js';
import { droppedRecord, type KvRecord } from './record.js';

const rowsPerChunk = 1_024;

class Chunk {
  readonly keys = new Array<string>(rowsPerChunk);
  readonly records = new Array<KvRecord | undefined>(rowsPerChunk);
  readonly previous = new Array<KvRecord | undefined>(rowsPerChunk);
  /** Sizes are stored, because recomputing them from old keys and values would cause CPU cache misses. */
  readonly sizes = new Array<number>(rowsPerChunk);
  readonly versions = new Array<number>(rowsPerChunk);
  readonly numbers = new Array<number>(rowsPerChunk);
}

/**
 * A first-in, first-out list of changes. Each change gets the next position (0, 1, 2, …), and keeps it when older
 * changes are removed. Each field is stored in its own array: a million objects would take twice the memory, and the
 * garbage collector would have to move each of them.
 */
export class ChangeList {
  /**
   * The list holds the positions from `first` to `end - 1`. `first` is the position of the oldest change that is still
   * stored, and `end` is the position that the next pushed change will get.
   */
  first = 0;
  end = 0;
  readonly #chunks: Chunk[] = [];

  push({ key, version, number, record, previous }: Change, size: number): void {
    const row = this.end++ % rowsPerChunk;
    if (row === 0) this.#chunks.push(new Chunk());
    const chunk = this.#chunks.at(-1)!;
    chunk.sizes[row] = size;
    chunk.keys[row] = key;
    chunk.records[row] = record;
    chunk.previous[row] = previous;
    chunk.versions[row] = version;
    chunk.numbers[row] = number;
  }

  /** Returns a copy of the change, which a watch or a snapshot may keep. */
  at(position: number): Change {
    const { keys, versions, numbers, records, previous } = this.#chunkOf(position);
    const row = position % rowsPerChunk;
    return {
      key: keys[row]!,
      version: versions[row]!,
      number: numbers[row]!,
      record: records[row],
      previous: previous[row],
    };
  }

  versionAt(position: number): number {
    return this.#chunkOf(position).versions[position % rowsPerChunk]!;
  }

  sizeAt(position: number): number {
    return this.#chunkOf(position).sizes[position % rowsPerChunk]!;
  }

  slice(from: number, to: number): Change[] {
    return Array.from({ length: to - from }, (_, i) => this.at(from + i));
  }

  /**
   * Frees the value that the change at `position` has replaced. The earlier change that wrote this value refers to it
   * too, so both references become `droppedRecord`.
   */
  dropPrevious(position: number): void {
    const { previous } = this.#chunkOf(position);
    const written = previous[position % rowsPerChunk]!.position;
    previous[position % rowsPerChunk] = droppedRecord;
    if (written >= this.first) this.#chunkOf(written).records[written % rowsPerChunk] = droppedRecord;
  }

  /** Removes the oldest change, and releases its key and values at once. */
  shift(): void {
    const chunk = this.#chunks[0]!;
    const row = this.first++ % rowsPerChunk;
    chunk.keys[row] = '';
    chunk.records[row] = chunk.previous[row] = undefined;
    if (row === rowsPerChunk - 1) this.#chunks.shift();
  }

  #chunkOf(position: number): Chunk {
    return this.#chunks[Math.floor(position / rowsPerChunk) - Math.floor(this.first / rowsPerChunk)]!;
  }
}
