import { RaftError } from '@raft/core';
import { findLoss } from '@raft/core/internal';
import { alreadyRead } from './already-read.js';

export interface ReadJsonOptions {
  /** The maximum size of the body. Default 2 MiB. */
  readonly maxBytes?: number;
  /** @internal Decides when the body is parsed, for the admin API. */
  readonly schedule?: (parse: () => unknown) => unknown;
}

type Body = Pick<Request, 'body' | 'headers'> & { readonly bodyUsed?: boolean };

function bodyError(reason: string, message: string): RaftError {
  return new RaftError('RAFT_VALIDATION', `the body ${message}`, { fatal: false, details: { reason } });
}

async function bytesOf({ body, bodyUsed, headers }: Body, maxBytes: number): Promise<Buffer> {
  const declared = Number(headers.get('content-length') ?? Number.NaN);
  if (bodyUsed === true) {
    if (declared === 0) return Buffer.alloc(0);
    throw alreadyRead();
  }
  const chunks: Uint8Array[] = [];
  let length = 0;
  const isDeclaredTooLarge = declared > maxBytes;
  if (isDeclaredTooLarge) await body?.cancel();
  else {
    for await (const chunk of body ?? []) {
      length += chunk.length;
      if (length > maxBytes) break;
      chunks.push(chunk);
    }
    // Another adapter has made this request from a stream that had ended.
    if (length === 0 && declared > 0) throw alreadyRead();
    if (length <= maxBytes) return Buffer.concat(chunks);
  }
  const message = `the body has more than ${maxBytes} bytes; send a smaller body, or raise 'maxBytes' of readJson on the server`;
  throw new RaftError('RAFT_COMMAND_TOO_LARGE', message, { details: { maxBodyBytes: maxBytes } });
}

function textOf(bytes: Buffer): string {
  try {
    // The decoder drops a byte order mark.
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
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
export async function readJson(request: Body, options: ReadJsonOptions = {}): Promise<unknown> {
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
