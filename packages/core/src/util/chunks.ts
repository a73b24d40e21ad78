import { isUint8Array } from 'node:util/types';

/**
 * The same bytes in chunks of `chunkBytes`; the last one may be shorter. Each part is copied before the next is
 * requested, so the source may reuse its buffer.
 */
export async function* chunksOf(stream: AsyncIterable<Uint8Array>, chunkBytes: number): AsyncGenerator<Buffer> {
  let chunk: Buffer | null = null;
  let bytes = 0;
  for await (const part of stream) {
    if (!isUint8Array(part)) {
      throw new TypeError('snapshot() must yield Uint8Array or Buffer values: convert others with Buffer.from()');
    }
    for (let from = 0; from < part.length;) {
      const taken = part.subarray(from, from + chunkBytes - bytes);
      chunk ??= Buffer.allocUnsafe(chunkBytes);
      chunk.set(taken, bytes);
      bytes += taken.length;
      from += taken.length;
      if (bytes < chunkBytes) continue;
      yield chunk;
      chunk = null;
      bytes = 0;
    }
  }
  if (chunk !== null) yield chunk.subarray(0, bytes);
}
