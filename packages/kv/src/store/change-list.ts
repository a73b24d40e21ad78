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
 * A queue of changes, in which each keeps its position. It stores their fields in columns: a million objects would take
 * twice the memory, and the garbage collector would have to move each of them.
 */
export class ChangeList {
  /** The position of the oldest change, and of the next one. */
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

  /** Forgets the value that a change has replaced, also in the earlier change that wrote it. */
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
