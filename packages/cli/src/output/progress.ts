import { sizeText } from '@raft/base/internal';
import type { Io } from '../io.js';

const everyMs = 100;
const barWidth = 30;

/** Reports the progress of a stream, with a bar if the total is known. */
export async function* withProgress(
  stream: AsyncIterable<Uint8Array>,
  { progress }: Pick<Io, 'progress'>,
  total?: number,
): AsyncGenerator<Uint8Array> {
  let bytes = 0;
  let shownAt = 0;
  try {
    for await (const chunk of stream) {
      yield chunk;
      bytes += chunk.length;
      if (Date.now() - shownAt < everyMs) continue;
      shownAt = Date.now();
      progress(lineOf(bytes, total));
    }
  } finally {
    progress('');
  }
}

function lineOf(bytes: number, total: number | undefined): string {
  const size = sizeText(bytes);
  if (total === undefined || total === 0) return size;
  return `${barOf(bytes / total)}  ${size}`;
}

export function barOf(fraction: number): string {
  const done = Math.min(1, fraction);
  const bar = '#'.repeat(Math.round(done * barWidth)).padEnd(barWidth, '.');
  return `[${bar}] ${Math.floor(done * 100)} %`;
}
