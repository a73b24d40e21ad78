import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';

/** A frame ends with the message that makes it longer than this. */
const frameLength = 256 * 1024;
/** Above this many unsent bytes, nothing is encoded, and nothing is read from the client. */
const highWaterBytes = 1024 * 1024;

/**
 * Sends the messages of one event-loop callback in one frame. A message is encoded only when the socket has room for it,
 * so a client that does not read costs no more than its outstanding requests.
 */
export class Outbox {
  private queue: (() => string)[] = [];
  private isScheduled = false;
  private isBlocked = false;

  constructor(
    private readonly ws: WebSocket,
    socket: Duplex,
  ) {
    socket.on('drain', () => {
      if (!this.isBlocked) return;
      this.isBlocked = false;
      ws.resume();
      this.flush();
    });
  }

  /** `encode` returns the JSON text of the message, and must not throw. */
  add(encode: () => string): void {
    this.queue.push(encode);
    if (this.isScheduled) return;
    this.isScheduled = true;
    process.nextTick(this.flush);
  }

  readonly flush = (): void => {
    const { queue, ws } = this;
    this.isScheduled = false;
    if (ws.readyState !== ws.OPEN) queue.length = 0;
    let sent = 0;
    while (sent < queue.length && !this.isBlocked) {
      let frame = `[${queue[sent++]!()}`;
      while (sent < queue.length && frame.length < frameLength) frame += `,${queue[sent++]!()}`;
      ws.send(`${frame}]`);
      this.isBlocked = ws.bufferedAmount > highWaterBytes;
      if (this.isBlocked) ws.pause();
    }
    if (sent > 0) this.queue = queue.slice(sent);
  };
}
