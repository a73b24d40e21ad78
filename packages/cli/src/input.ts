import { createReadStream } from 'node:fs';
import { RaftError } from '@raft/core';
import { invalidArgument } from '@raft/core/internal';
import type { Terminal } from './output/terminal.js';

/** `/dev/stdin` cannot be opened where standard input is a socket, as it is in a child process of Node.js. */
export const isStandardInput = (file: string): boolean => file === '-' || file === '/dev/stdin';

export const nameOfInput = (file: string): string => (file === '-' ? 'standard input' : file);

/** The content of a file, or of standard input for `-`. */
export async function* chunksOf(file: string, io: Terminal): AsyncGenerator<Uint8Array, void> {
  try {
    yield* isStandardInput(file) ? io.input() : createReadStream(file, { signal: io.signal });
  } catch (cause) {
    if (cause instanceof RaftError) throw cause;
    const message = `nothing was sent: cannot read ${nameOfInput(file)}: ${(cause as Error).message}`;
    throw invalidArgument(message, { cause });
  }
}

/** Without their line feeds. `checkLength` gets the number and the bytes of an unfinished line, and throws to end the input. */
export async function* linesOf(
  chunks: AsyncIterable<Uint8Array>,
  checkLength: (line: number, bytes: number) => Promise<void>,
): AsyncGenerator<Buffer, void> {
  let begun: Uint8Array[] = [];
  let begunBytes = 0;
  let line = 1;
  for await (const chunk of chunks) {
    let start = 0;
    for (let end = chunk.indexOf(10); end >= 0; end = chunk.indexOf(10, start)) {
      yield Buffer.concat([...begun, chunk.subarray(start, end)]);
      [begun, begunBytes, start] = [[], 0, end + 1];
      line++;
    }
    begun.push(chunk.subarray(start));
    begunBytes += chunk.length - start;
    await checkLength(line, begunBytes);
  }
  const last = Buffer.concat(begun);
  if (last.length > 0) yield last;
}
