import { grpcPrefixBytes, writeGrpcPrefix } from '@raft/wire/grpc';

/**
 * A protobuf message that is encoded bit by bit. The encodings of two sets of fields, one after the other, are that of their union, so
 * a long list need never be in memory as bytes.
 */
export interface Body {
  readonly parts: readonly Part[];
  /** What the budget counts for it until it is encoded. Default 0. */
  readonly heldBytes?: number;
}

export type Part =
  | Uint8Array
  /** A field that is a message. */
  | { readonly field: number; readonly parts: readonly Part[] }
  | Repeated;

/** The fields of a list, by position. */
export interface Repeated {
  readonly field: number;
  readonly length: number;
  sizeAt(i: number): number;
  writeAt(i: number, out: ChunkWriter): void;
}

const chunkBytes = 64 * 1024;
/** How many items are measured between two chances to pause. */
const itemsPerStep = 2_000;

export function varintSize(value: number): number {
  let size = 1;
  for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 0x80)) size++;
  return size;
}

/** The size of a field of bytes or a message, with its tag and length. Field numbers are below 16. */
export const delimitedSize = (length: number): number => 1 + varintSize(length) + length;

/** Collects bytes into chunks. */
export class ChunkWriter {
  /** The chunks that are complete. */
  readonly ready: Buffer[] = [];
  #buffer: Buffer;
  #end = grpcPrefixBytes;
  /** The bytes of the message that have not been given a place yet. */
  #left: number;

  constructor(messageBytes: number) {
    this.#buffer = Buffer.allocUnsafe(Math.min(chunkBytes, grpcPrefixBytes + messageBytes));
    this.#left = messageBytes;
    writeGrpcPrefix(this.#buffer, messageBytes);
  }

  varint(value: number): void {
    let at = this.#place(varintSize(value));
    let rest = value;
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) this.#buffer[at++] = 0x80 + (rest % 0x80);
    this.#buffer[at] = rest;
  }

  /** The tag and the length of a field of bytes or a message. */
  delimited(field: number, length: number): void {
    this.varint(field * 8 + 2);
    this.varint(length);
  }

  /** One character per byte. */
  byteString(text: string): void {
    const at = this.#place(text.length);
    this.#buffer.write(text, at, 'latin1');
  }

  /** Large bytes become a chunk of their own, and are not copied. */
  bytes(bytes: Uint8Array): void {
    if (bytes.length < chunkBytes / 4) {
      const at = this.#place(bytes.length);
      this.#buffer.set(bytes, at);
      return;
    }
    this.flush();
    this.#left -= bytes.length;
    this.ready.push(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
  }

  flush(): void {
    if (this.#end === 0) return;
    this.ready.push(this.#end === this.#buffer.length ? this.#buffer : this.#buffer.subarray(0, this.#end));
    this.#buffer = this.#buffer.subarray(this.#end);
    this.#end = 0;
  }

  #place(bytes: number): number {
    if (this.#end + bytes > this.#buffer.length) {
      this.flush();
      this.#buffer = Buffer.allocUnsafe(Math.max(bytes, Math.min(chunkBytes, this.#left)));
    }
    this.#left -= bytes;
    this.#end += bytes;
    return this.#end - bytes;
  }
}

/** The gRPC message in chunks. Null is only a chance to pause. */
export function chunksOf({ parts }: Body): Iterator<Buffer | null, void> {
  const size = smallSizeOf(parts);
  if (size === undefined) return chunksInSteps(parts);
  const out = new ChunkWriter(size);
  for (const part of parts as readonly (Uint8Array | Repeated)[]) {
    if (part instanceof Uint8Array) out.bytes(part);
    else if (part.length > 0) part.writeAt(0, out);
  }
  out.flush();
  return out.ready.values();
}

/** Most responses have at most one pair, and need no pause. Undefined for the others. */
function smallSizeOf(parts: readonly Part[]): number | undefined {
  let size = 0;
  for (const part of parts) {
    if (part instanceof Uint8Array) size += part.length;
    else if ('parts' in part || part.length > 1) return undefined;
    else if (part.length > 0) size += part.sizeAt(0);
  }
  return size < chunkBytes / 4 ? size : undefined;
}

function* chunksInSteps(parts: readonly Part[]): Generator<Buffer | null, void> {
  const sizes = new Map<Part, number>();
  const out = new ChunkWriter(yield* measure(parts, sizes));
  yield* write(parts, sizes, out);
  out.flush();
  yield* out.ready;
}

function* measure(parts: readonly Part[], sizes: Map<Part, number>): Generator<null, number> {
  let size = 0;
  for (const part of parts) {
    if (part instanceof Uint8Array) size += part.length;
    else if ('parts' in part) {
      const inner = yield* measure(part.parts, sizes);
      sizes.set(part, inner);
      size += delimitedSize(inner);
    } else {
      for (let i = 0, pausedAt = size; i < part.length; i++) {
        size += part.sizeAt(i);
        if (i % itemsPerStep < itemsPerStep - 1 && size - pausedAt < 64 * chunkBytes) continue;
        pausedAt = size;
        yield null;
      }
    }
  }
  return size;
}

function* write(parts: readonly Part[], sizes: Map<Part, number>, out: ChunkWriter): Generator<Buffer, void> {
  for (const part of parts) {
    if (part instanceof Uint8Array) out.bytes(part);
    else if ('parts' in part) {
      out.delimited(part.field, sizes.get(part)!);
      yield* write(part.parts, sizes, out);
    } else {
      for (let i = 0; i < part.length; i++) {
        part.writeAt(i, out);
        if (out.ready.length > 0) yield* out.ready.splice(0);
      }
    }
  }
}
