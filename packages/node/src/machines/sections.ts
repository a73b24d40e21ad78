/**
 * The snapshot of the map with other state machines: `RAFTSET1`, and sections. The first section is the JSON of the
 * state machines' versions, the second is the map, and the state machines follow in the order of that JSON. A section
 * is chunks, each after its length (u32, little-endian), and then the length 0.
 */
import { RaftError } from '@raft/base';
import { ByteQueue, withMachinesMagic } from '@raft/kv/internal';

type Stream = AsyncIterable<Uint8Array>;
/** The bytes of a section: a stream, or one that was read into memory. */
export type Chunks = Stream | readonly Uint8Array[];

function lengthOf({ length }: { readonly length: number }): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32LE(length);
  return bytes;
}

/** `onSection` gets the position in `streams` and the size of each that has been written. */
export async function* writeSections(
  header: object,
  streams: readonly Chunks[],
  onSection: (position: number, bytes: number) => void,
): AsyncGenerator<Uint8Array> {
  try {
    yield withMachinesMagic;
    for (const [i, stream] of [[Buffer.from(JSON.stringify(header))], ...streams].entries()) {
      let bytes = 0;
      for await (const chunk of stream) {
        bytes += chunk.length;
        if (chunk.length > 0) yield* [lengthOf(chunk), chunk];
      }
      if (i > 0) onSection(i - 1, bytes);
      yield lengthOf([]);
    }
  } finally {
    await closeAll(streams);
  }
}

export async function closeAll(streams: readonly Chunks[]): Promise<void> {
  for (const stream of streams) if (Symbol.asyncIterator in stream) await stream[Symbol.asyncIterator]().return?.();
}

export class SectionReader {
  /** The size of the last section that was read. */
  sectionBytes = 0;
  readonly #input: AsyncIterator<Uint8Array>;
  readonly #queue = new ByteQueue();
  #isInSection = false;

  constructor(input: Stream) {
    this.#input = input[Symbol.asyncIterator]();
  }

  /** Returns the whole snapshot if it contains only the map, and undefined if sections follow. */
  async open(): Promise<Stream | undefined> {
    const magic = await this.#take(withMachinesMagic.length);
    return magic.equals(withMachinesMagic) ? undefined : this.#rest(magic);
  }

  /** Passes the next section to `read`, which need not read all of it. */
  async section<T>(read: (stream: Stream) => T | Promise<T>): Promise<T> {
    this.#isInSection = true;
    this.sectionBytes = 0;
    const result = await read(this.#chunks());
    for await (const _ of this.#chunks());
    return result;
  }

  /** Drains the input, because the node verifies the snapshot's checksum only at its end. */
  async end(): Promise<void> {
    while ((await this.#input.next()).done !== true);
  }

  async *#chunks(): AsyncGenerator<Uint8Array> {
    while (this.#isInSection) {
      const length = (await this.#take(4)).readUInt32LE();
      this.sectionBytes += length;
      if (length === 0) this.#isInSection = false;
      else yield await this.#take(length);
    }
  }

  async *#rest(first: Buffer): AsyncGenerator<Uint8Array> {
    yield first;
    yield this.#queue.take(this.#queue.length)!;
    yield* { [Symbol.asyncIterator]: () => this.#input };
  }

  async #take(count: number): Promise<Buffer> {
    while (this.#queue.length < count) {
      const { done, value } = await this.#input.next();
      if (done === true) throw new RaftError('RAFT_SNAPSHOT_FAILED', 'the snapshot is truncated; restore another one');
      this.#queue.push(value);
    }
    return this.#queue.take(count)!;
  }
}
