import { RaftError } from '@raft/base';
import { findLoss } from '@raft/base/helpers';
import { alreadyRead } from './already-read.js';
import { type BodyReader, bodyOf, discard, type WithBody } from './bodies.js';

export interface ReadJsonOptions {
  /** The maximum size of the body. Default 2 MiB. */
  readonly maxBytes?: number;
  /** Decides when the body is parsed, for the admin API. */
  readonly schedule?: (parse: () => unknown) => unknown;
}

function bodyError(reason: string, message: string): RaftError {
  return new RaftError('RAFT_VALIDATION', `the body ${message}`, { fatal: false, details: { reason } });
}

async function bytesOf(request: WithBody, maxBytes: number): Promise<Buffer> {
  const body = bodyOf(request);
  const declared = Number(request.headers.get('content-length'));
  const bytes =
    declared > maxBytes ? undefined : body === null ? Buffer.alloc(0) : await collect(body.reader, maxBytes);
  // Another adapter has made this request from a stream that had ended.
  if (bytes?.length === 0 && declared > 0) throw alreadyRead();
  if (bytes !== undefined) return bytes;
  if (body !== null) discard(body.reader);
  const message = `the body has more than ${maxBytes} bytes; send a smaller body, or raise 'maxBytes' of readJson on the server`;
  throw new RaftError('RAFT_COMMAND_TOO_LARGE', message, { details: { maxBodyBytes: maxBytes } });
}

/** Undefined as soon as there are more than `maxBytes`. */
async function collect(reader: BodyReader, maxBytes: number): Promise<Buffer | undefined> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for (let chunk = await reader.read(); chunk.done !== true; chunk = await reader.read()) {
    length += chunk.value.length;
    if (length > maxBytes) return undefined;
    chunks.push(chunk.value);
  }
  return Buffer.concat(chunks);
}

const utf8 = new TextDecoder('utf-8', { fatal: true });

function textOf(bytes: Buffer): string {
  try {
    // The decoder drops a byte order mark.
    return utf8.decode(bytes);
  } catch {
    throw bodyError('encoding', 'is not UTF-8; send it as uncompressed UTF-8');
  }
}

/**
 * Reads a JSON body, whatever its content type. Unlike `request.json()`, it rejects a body that would be stored differently
 * from how it was sent. Resolves to `undefined` for an empty body.
 *
 * @throws {RaftError} `RAFT_COMMAND_TOO_LARGE` above `maxBytes`; `RAFT_VALIDATION` with `details.reason` set to `encoding`,
 * `syntax`, `number` (it would be rounded), `duplicate-key` or `depth` (more than 1,000 levels);
 * `RAFT_INVALID_CONFIG` with the reason `already-read` if a parser has taken the body
 */
export async function readJson(request: WithBody, options: ReadJsonOptions = {}): Promise<unknown> {
  const { maxBytes = 2 * 1024 * 1024, schedule } = options;
  const bytes = await bytesOf(request, maxBytes);
  const parse = (): unknown => parsed(textOf(bytes));
  return typeof schedule === 'function' ? schedule(parse) : parse();
}

function parsed(text: string): unknown {
  if (text.trim() === '') return undefined;
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    const hint = /^\s*[[{"]/.test(text) ? '' : '. A string needs quotes: "like this"';
    throw bodyError('syntax', `is not valid JSON: ${(cause as Error).message}${hint}`);
  }
  const loss = findLoss(text);
  if (loss !== undefined) throw bodyError(loss.reason, loss.message);
  return value;
}
