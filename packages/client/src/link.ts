import type { Socket } from 'node:net';
import { RaftError } from '@raft/core';
import type { NodeMessage, NodeStatus } from '@raft/wire/client';
import type { WebSocket } from 'ws';
import { dial, failureOf, rejectionOf } from './dial.js';
import type { Settings } from './options.js';

export type Response = Exclude<NodeMessage, { readonly 0: 'status' | 'closing' }>;

export interface LinkListener {
  status(link: Link, status: NodeStatus): void;
  response(link: Link, response: Response): void;
  /** A ping is overdue. */
  silent(link: Link): void;
  /** Not called after `close`. */
  failed(link: Link, error: RaftError): void;
}

/** Time is counted in ticks, so that a pause of this process is not blamed on the node. */
const tickMs = 250;
const pingTicks = 4;
/** Small enough for a follower to forward a frame's commands in one message. */
const frameBytes = 256 * 1024;
/** The most that the brackets, commas and a `session` message add to a message. */
export const frameOverhead = 320;

/** One connection to one node. */
export class Link {
  /** Null until the node has introduced itself. */
  status: NodeStatus | null = null;
  private readonly ws: WebSocket | undefined;
  private socket: Socket | undefined;
  private readonly timer = setInterval(() => this.tick(), tickMs).unref();
  private ticks = 0;
  private bytesRead = 0;
  /** Ticks since the first ping after which nothing has arrived, or since the start of the handshake. Else null. */
  private waited: number | null = 0;
  private isClosed = false;
  private frame = '';
  private bytes = 0;

  constructor(
    readonly url: string,
    private readonly settings: Settings,
    private readonly listener: LinkListener,
  ) {
    try {
      this.ws = dial(url, settings)
        .on('upgrade', ({ socket }) => {
          this.socket = socket;
        })
        .on('unexpected-response', (_, response) => void rejectionOf(response).then((error) => this.fail(error)))
        .on('message', (data) => this.receive(data.toString()))
        .on('error', (error) => this.fail(error))
        .on('close', () => this.fail(new Error('the connection was closed')));
    } catch (error) {
      process.nextTick(() => this.fail(error));
    }
  }

  get isLeader(): boolean {
    return this.status !== null && this.status.leader === this.status.nodeId;
  }

  /** It has been open for a second. */
  get isEstablished(): boolean {
    return this.ticks >= pingTicks;
  }

  get isSilent(): boolean {
    return this.silentMs >= 2 * tickMs;
  }

  /** For how long nothing has arrived since a ping. */
  get silentMs(): number {
    return (this.socket?.bytesRead ?? 0) > this.bytesRead ? 0 : (this.waited ?? 0) * tickMs;
  }

  /** Whether a message of this size fits into the frame that is being filled. */
  fits(bytes: number): boolean {
    return this.bytes + bytes + frameOverhead <= Math.min(frameBytes, this.status?.maxFrameBytes ?? frameBytes);
  }

  /** Adds the JSON text of a message to the frame, after sending that if it is full. */
  write(message: string, bytes = message.length): void {
    if (!this.fits(bytes)) this.flush();
    this.append(message, bytes);
  }

  /** Adds a message to the frame, whatever its size. */
  append(message: string, bytes = message.length): void {
    this.frame += this.frame === '' ? `[${message}` : `,${message}`;
    this.bytes += bytes + 1;
  }

  flush(): void {
    if (this.frame !== '' && !this.isClosed) this.ws?.send(`${this.frame}]`);
    this.frame = '';
    this.bytes = 0;
  }

  close(): void {
    this.isClosed = true;
    clearInterval(this.timer);
    this.ws?.terminate();
  }

  private fail(cause: unknown): void {
    if (this.isClosed) return;
    this.close();
    this.listener.failed(this, failureOf(cause, this.url, this.status !== null));
  }

  private receive(text: string): void {
    try {
      for (const message of JSON.parse(text) as readonly NodeMessage[]) {
        if (this.isClosed) return;
        if (message[0] === 'closing') this.fail(RaftError.fromJSON(message[1]));
        else if (message[0] !== 'status') this.listener.response(this, message);
        else {
          this.status = message[1];
          this.waited = null;
          this.listener.status(this, message[1]);
        }
      }
    } catch (cause) {
      this.fail(new Error(`the node sent an invalid frame: ${RaftError.from(cause).message}`, { cause }));
    }
  }

  private tick(): void {
    const { pingTimeoutMs } = this.settings;
    const bytesRead = this.socket?.bytesRead ?? 0;
    // Any bytes count, because the response to a ping may wait behind a large result.
    if (bytesRead > this.bytesRead) this.waited = null;
    this.bytesRead = bytesRead;
    if (this.waited !== null && ++this.waited * tickMs >= pingTimeoutMs) {
      this.fail(new Error(`no response within ${pingTimeoutMs} ms`));
      return;
    }
    if (this.status === null) this.waited ??= 0;
    else if (this.waited === 2) this.listener.silent(this);
    if (++this.ticks % pingTicks !== 0 || this.status === null) return;
    this.waited ??= 0;
    this.write('["ping"]');
    this.flush();
  }
}
