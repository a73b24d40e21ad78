import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { invalidArgument } from '@raft/base/helpers';

/** Decodes the chunks of a file that begins with `start`. Call the result without a chunk at the file's end. */
function decoderFor(start: Uint8Array, name: string): (chunk?: Uint8Array) => string {
  const decoder = new TextDecoder(getBOMEncoding(start) ?? 'utf-8', { fatal: true });
  const notText = (what: string): Error =>
    invalidArgument(`${name} is ${what}. It must be text that is saved as UTF-8`);
  return (chunk) => {
    let text: string;
    try {
      text = decoder.decode(chunk, { stream: chunk !== undefined });
    } catch {
      throw notText('not UTF-8');
    }
    if (text.includes('\0')) throw notText('binary, or UTF-16 without a byte order mark');
    return text;
  };
}

/** The text of a file in UTF-8, or in the encoding of its byte order mark. `name` is for the error. */
export function textOf(bytes: Uint8Array, name: string): string {
  const decode = decoderFor(bytes, name);
  return decode(bytes) + decode();
}

/** As `textOf`, piece by piece. */
export async function* textsOf(chunks: AsyncIterable<Uint8Array>, name: string): AsyncGenerator<string, void> {
  let start: Uint8Array = new Uint8Array();
  let decode: ReturnType<typeof decoderFor> | undefined;
  for await (const chunk of chunks) {
    if (decode !== undefined) {
      yield decode(chunk);
      continue;
    }
    start = Buffer.concat([start, chunk]);
    // A pipe may deliver the two bytes of UTF-16's mark separately.
    if (start.length < 2) continue;
    decode = decoderFor(start, name);
    yield decode(start);
  }
  yield decode === undefined ? textOf(start, name) : decode();
}
