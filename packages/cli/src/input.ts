import { createReadStream } from 'node:fs';
import { invalidArgument } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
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

/** Without their line ends. `checkLength` gets the number and the bytes of an unfinished line, and throws to end the input. */
export async function* linesOf(
  texts: AsyncIterable<string>,
  checkLength: (line: number, bytes: number) => Promise<void>,
): AsyncGenerator<string, void> {
  let begun = '';
  let begunBytes = 0;
  let line = 1;
  let isAfterReturn = false;
  for await (const text of texts) {
    if (text === '') continue;
    // A CRLF may be split between two texts.
    const ended = (isAfterReturn ? text.replace(/^\n/, '') : text).split(/\r\n?|\n/);
    isAfterReturn = text.endsWith('\r');
    const rest = ended.pop() ?? '';
    for (const end of ended) {
      yield begun + end;
      [begun, begunBytes] = ['', 0];
      line++;
    }
    begun += rest;
    begunBytes += Buffer.byteLength(rest);
    await checkLength(line, begunBytes);
  }
  if (begun !== '') yield begun;
}
