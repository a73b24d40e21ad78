import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { withPlainAuthority } from './authority.js';

// RFC 9113, sections 3.4, 4.1 and 6.
const prefaceBytes = 24;
const headBytes = 9;
const maxPayloadBytes = 16_384;
const headersType = 1;
const Flag = { endHeaders: 4, padded: 8, priority: 32 } as const;
const setting = { bytes: 6, maxStreams: 3 } as const;

/**
 * Stands between a socket and Node's HTTP/2, which resets a request whose `:authority` is no host name, and has no option
 * to allow one. Go's client 3.5.0 sends `#initially=[http://host:port]`.
 */
export class FrameFilter extends Duplex {
  /** What has arrived and cannot be passed on yet. */
  #rest: Buffer | undefined;
  /** The bytes up to the next frame. */
  #passing = prefaceBytes;
  #hasSentSettings = false;
  readonly #socket: Socket;
  readonly #maxStreams: number;

  /**
   * Node counts a stream that its client has reset for a little longer, while the client may open another at once. So Node
   * must allow more streams than `maxStreams`, which is what the client is told.
   */
  constructor(socket: Socket, maxStreams: number) {
    super();
    this.#socket = socket;
    this.#maxStreams = maxStreams;
    socket.on('data', (chunk: Buffer) => this.#scan(this.#rest ? Buffer.concat([this.#rest, chunk]) : chunk));
    socket.once('close', () => this.destroy());
  }

  override _read(): void {
    this.#socket.resume();
  }

  override _writev(chunks: { readonly chunk: Buffer }[], done: (error?: Error | null) => void): void {
    const socket = this.#socket;
    if (!this.#hasSentSettings) setMaxStreams(chunks[0]!.chunk, this.#maxStreams);
    this.#hasSentSettings = true;
    socket.cork();
    for (const [i, { chunk }] of chunks.entries()) socket.write(chunk, i === chunks.length - 1 ? done : undefined);
    socket.uncork();
  }

  override _final(done: () => void): void {
    this.#socket.end(done);
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#socket.destroy();
    done(error);
  }

  #scan(bytes: Buffer): void {
    let from = 0;
    let at = this.#passing;
    while (at + headBytes <= bytes.length) {
      const length = bytes.readUIntBE(at, 3);
      const end = at + headBytes + length;
      const isHeaders = bytes[at + 3] === headersType && length <= maxPayloadBytes;
      if (isHeaders && end > bytes.length) break;
      const replacement = isHeaders ? rewritten(bytes.subarray(at, end)) : undefined;
      if (replacement !== undefined) {
        this.#pass(bytes.subarray(from, at));
        this.#pass(replacement);
        from = end;
      }
      at = end;
    }
    this.#passing = Math.max(0, at - bytes.length);
    this.#rest = at < bytes.length ? bytes.subarray(at) : undefined;
    this.#pass(bytes.subarray(from, at));
  }

  #pass(bytes: Buffer): void {
    if (bytes.length > 0 && !this.destroyed && !this.push(bytes)) this.#socket.pause();
  }
}

/** Changes the SETTINGS frame with which a server begins. */
function setMaxStreams(frame: Buffer, maxStreams: number): void {
  for (let at = headBytes; at < headBytes + frame.readUIntBE(0, 3); at += setting.bytes) {
    if (frame.readUInt16BE(at) === setting.maxStreams) frame.writeUInt32BE(maxStreams, at + 2);
  }
}

/** A HEADERS frame with another `:authority`; undefined if it can stay. */
function rewritten(frame: Buffer): Buffer | undefined {
  const flags = frame[4]!;
  if ((flags & (Flag.endHeaders | Flag.padded)) !== Flag.endHeaders) return undefined;
  const result = withPlainAuthority(frame, headBytes + (flags & Flag.priority ? 5 : 0));
  if (result === undefined || result.length > headBytes + maxPayloadBytes) return undefined;
  result.writeUIntBE(result.length - headBytes, 0, 3);
  return result;
}
