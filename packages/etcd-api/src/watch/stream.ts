import type { Backend } from '../backend.js';
import type { Call } from '../grpc/call.js';
import { byteStringOf, numberOf, type Requests, type WatchCreateRequest } from '../protocol/messages.js';
import type { Context, Methods } from '../services/method.js';
import { Feed } from './feed.js';
import { Watcher, type WatchOutput } from './watcher.js';

/** Addresses all watchers of a stream, or none. */
const noWatchId = -1;

export function watchMethods({ backend, messages, settings }: Context): Methods {
  const feed = new Feed(backend);
  const [decode, encode] = [messages.decoder('WatchRequest'), messages.encoder('WatchResponse')];
  const stream = async (call: Call): Promise<void> => {
    const watches = new WatchStream(backend, feed, call, encode);
    const timer = setInterval(() => watches.notifyIdle(), settings.progressIntervalMs);
    const serve = async (): Promise<void> => {
      await feed.join(watches);
      for await (const message of call.requests()) await watches.handle(decode(message));
    };
    // The watches outlast the end of the requests.
    serve().catch((error: unknown) => watches.failed(error));
    try {
      await watches.ended;
    } finally {
      clearInterval(timer);
    }
  };
  return { 'Watch/Watch': { role: 'read', stream } };
}

class WatchStream implements WatchOutput {
  readonly ended: Promise<void>;
  #reject: (error: unknown) => void = () => {};
  readonly #watchers = new Map<string, Watcher>();
  #nextId = 0;
  /** The revision that a progress request waits for. */
  #progressAt: number | undefined;
  #isClosed = false;

  constructor(
    readonly backend: Backend,
    readonly feed: Feed,
    readonly call: Call,
    private readonly encode: (response: object) => Uint8Array,
  ) {
    this.ended = new Promise((resolve, reject) => {
      this.#reject = reject;
      call.onClose(() => {
        this.#close();
        resolve();
      });
    });
  }

  async handle({ create_request, cancel_request, progress_request }: Requests['WatchRequest']): Promise<void> {
    const { revision } = await this.backend.position();
    if (this.#isClosed) return;
    if (create_request) this.#create(create_request, revision);
    else if (cancel_request) this.#cancel(String(cancel_request.watch_id), revision);
    else if (progress_request) {
      this.#progressAt = revision;
      this.advanced();
    }
  }

  send(revision: number, response: object): void {
    this.call.send(this.encode({ header: this.backend.header(revision), ...response }));
  }

  /** Answers a progress request as soon as it is true of every watcher. */
  advanced(): void {
    if (this.#progressAt === undefined || this.#progressAt > this.feed.revision) return;
    const watchers = [...this.#watchers.values()].filter((watcher) => !watcher.hasEnded);
    if (!watchers.every((watcher) => watcher.isCurrent)) return;
    this.#progressAt = undefined;
    if (watchers.length > 0) this.send(this.feed.revision, { watch_id: noWatchId });
  }

  notifyIdle(): void {
    if (!this.call.isCongested) for (const watcher of this.#watchers.values()) watcher.notifyIfIdle();
  }

  failed(error: unknown): void {
    this.#close();
    this.#reject(error);
  }

  #close(): void {
    this.#isClosed = true;
    for (const watcher of this.#watchers.values()) watcher.end();
    this.feed.leave(this);
  }

  #create(request: WatchCreateRequest, revision: number): void {
    const keys = { key: byteStringOf(request.key) || '\0', end: byteStringOf(request.range_end) };
    const reject = (reason: string): void =>
      this.send(revision, { watch_id: noWatchId, created: true, canceled: true, cancel_reason: `mvcc: ${reason}` });
    let id = String(request.watch_id);
    if (keys.end !== '' && keys.end !== '\0' && keys.key >= keys.end) return reject('watcher range is empty');
    if (id === '0') {
      do id = String(this.#nextId++);
      while (this.#watchers.has(id));
    } else if (this.#watchers.has(id)) return reject('duplicate watch ID provided on the WatchStream');
    const from = numberOf(request.start_revision);
    const watcher = new Watcher(this, id, keys, request, from > 0 ? from : revision + 1);
    this.#watchers.set(id, watcher);
    this.send(revision, { watch_id: id, created: true });
    watcher.start();
  }

  #cancel(id: string, revision: number): void {
    this.#watchers.get(id)?.end();
    if (this.#watchers.delete(id)) this.send(revision, { watch_id: id, canceled: true });
    this.advanced();
  }
}
