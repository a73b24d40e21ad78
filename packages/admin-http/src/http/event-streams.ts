import { RaftError, type RaftEvent } from '@raft/base';
import { type Chunk, EventLog, isNotable } from './event-log.js';
import { greeting } from './read-events.js';
import { streamResponse } from './stream-response.js';

/** The budget of all streams together, which leaves most of the event loop to consensus however many clients there are. */
const tick = { intervalMs: 10, chunks: 8, bytes: 128 * 1024 };
/** A comment this often keeps proxies from closing a quiet stream. */
const keepAliveMs = 15_000;
/** A client that has read nothing for this many keep-alive intervals is disconnected. */
const maxUnreadIntervals = 4;

export interface StreamOptions {
  readonly lastEventId: string | undefined;
  /** Omits per-write events, and starts with up to this many past events unless it resumes. */
  readonly recent: number | undefined;
  /** False: ends after the past events. */
  readonly follows: boolean;
}

interface Client {
  readonly controller: ReadableStreamDefaultController<Uint8Array>;
  readonly onlyNotable: boolean;
  /** The stream ends when `from` reaches this. */
  readonly until: number;
  /** The number of the first event that it has not got. */
  from: number;
  unreadIntervals: number;
}

const keepAlive = Buffer.from(': keep-alive\n\n');

/**
 * Serves a node's events as server-sent events. A client has only a position in the shared history, and gets its next chunk
 * when it has read the last one, so a slow client skips events instead of using memory.
 */
export class EventStreams {
  readonly #log: EventLog;
  readonly #clients = new Set<Client>();
  /** Clients that wait for a chunk and may have one, in the order in which they are served. */
  readonly #ready = new Set<Client>();
  /** Clients that wait for a new event. */
  readonly #idle = { all: new Set<Client>(), notable: new Set<Client>() };
  #tickTimer: NodeJS.Timeout | undefined;
  #keepAliveTimer: NodeJS.Timeout | undefined;
  #hasEnded = false;
  readonly #source: AsyncIterator<RaftEvent>;
  readonly #limits: { readonly history: number; readonly streams: number };

  constructor(source: AsyncIterator<RaftEvent>, limits: { readonly history: number; readonly streams: number }) {
    this.#source = source;
    this.#limits = limits;
    this.#log = new EventLog(limits.history);
    void this.#follow();
  }

  open({ lastEventId, recent, follows }: StreamOptions, signal: AbortSignal): Response {
    const log = this.#log;
    const limits = this.#limits;
    if (this.#clients.size >= limits.streams) {
      const message = `the limit of ${limits.streams} event streams is reached; close one, or raise maxEventStreams`;
      throw new RaftError('RAFT_OVERLOADED', message, { details: { limit: limits.streams, retryAfterMs: 5_000 } });
    }
    const resumed = follows ? log.after(lastEventId) : undefined;
    const from = resumed ?? (recent === undefined ? log.next : log.recent(recent));
    const until = follows ? Number.POSITIVE_INFINITY : log.next;
    let client: Client;
    const body = new ReadableStream<Uint8Array>(
      {
        start: (controller) => {
          client = { controller, onlyNotable: recent !== undefined, from, until, unreadIntervals: 0 };
          this.#add(client, signal);
        },
        pull: () => this.#pulled(client),
        cancel: () => void this.#remove(client),
      },
      { highWaterMark: 0 },
    );
    return streamResponse(body, 'text/event-stream');
  }

  async close(): Promise<void> {
    await this.#source.return?.();
  }

  #add(client: Client, signal: AbortSignal): void {
    this.#clients.add(client);
    this.#keepAliveTimer ??= setInterval(() => this.#keepAlive(), keepAliveMs).unref();
    // Makes the server send the headers.
    client.controller.enqueue(Buffer.from(`${greeting}\n\n`));
    if (signal.aborted) this.#end(client);
    else signal.addEventListener('abort', () => this.#end(client), { once: true });
  }

  #remove(client: Client): boolean {
    for (const set of [this.#ready, this.#idle.all, this.#idle.notable]) set.delete(client);
    const wasOpen = this.#clients.delete(client);
    if (this.#clients.size === 0) {
      clearInterval(this.#keepAliveTimer);
      this.#keepAliveTimer = undefined;
    }
    return wasOpen;
  }

  #end(client: Client): void {
    if (this.#remove(client)) client.controller.close();
  }

  #fail(client: Client, error: unknown): void {
    if (this.#remove(client)) client.controller.error(error);
  }

  #pulled(client: Client): void {
    if (!this.#clients.has(client)) return;
    client.unreadIntervals = 0;
    const { next } = this.#log;
    if (client.from >= Math.min(client.until, this.#hasEnded ? next : client.until)) this.#end(client);
    else if (client.from < next) this.#schedule(client);
    else this.#idle[client.onlyNotable ? 'notable' : 'all'].add(client);
  }

  #schedule(client: Client): void {
    this.#ready.add(client);
    this.#tickTimer ??= setTimeout(() => this.#tick(), tick.intervalMs);
  }

  #wake(idle: Set<Client>): void {
    if (idle.size === 0) return;
    for (const client of idle) this.#schedule(client);
    idle.clear();
  }

  #tick(): void {
    /** Clients at the same position share a chunk. */
    const chunks = new Map<string, Chunk>();
    let count = 0;
    let bytes = 0;
    for (const client of this.#ready) {
      if (count++ >= tick.chunks || bytes >= tick.bytes) break;
      this.#ready.delete(client);
      try {
        const key = `${client.from} ${client.onlyNotable}`;
        const chunk = chunks.get(key) ?? this.#log.read(client.from, client.onlyNotable);
        chunks.set(key, chunk);
        client.from = chunk.next;
        bytes += chunk.bytes.length;
        if (chunk.bytes.length > 0) client.controller.enqueue(chunk.bytes);
        else this.#pulled(client);
      } catch (error) {
        this.#fail(client, error);
      }
    }
    this.#tickTimer = this.#ready.size === 0 ? undefined : setTimeout(() => this.#tick(), tick.intervalMs);
  }

  #keepAlive(): void {
    for (const client of this.#clients) {
      if (this.#idle.all.delete(client) || this.#idle.notable.delete(client)) client.controller.enqueue(keepAlive);
      else if (!this.#ready.has(client) && ++client.unreadIntervals > maxUnreadIntervals) {
        this.#fail(client, new Error('the client does not read its events'));
      }
    }
  }

  async #follow(): Promise<void> {
    for (let result = await this.#source.next(); result.done !== true; result = await this.#source.next()) {
      this.#log.add(result.value);
      this.#wake(this.#idle.all);
      if (isNotable(result.value)) this.#wake(this.#idle.notable);
    }
    this.#hasEnded = true;
    for (const client of [...this.#idle.all, ...this.#idle.notable]) this.#end(client);
  }
}
