import type { EtcdFailed, EtcdWatchSource } from '@raft/kv/etcd';
import type { Caller } from '../auth/caller.js';
import type { Call } from '../grpc/call.js';
import { GrpcError, Status, statusName } from '../grpc/status.js';
import { etcdError } from '../protocol/errors.js';
import { byteStringOf, numberOf, type Requests, type WatchCreateRequest } from '../protocol/messages.js';
import { eventList } from '../protocol/responses.js';
import type { Context, Methods } from '../services/method.js';
import { Watcher } from './watcher.js';

/** Addresses all watchers of a stream, or none. */
const noWatchId = -1;
/** A watcher keeps its keys, so one with long keys counts as one more for each of these. */
const keyBytesPerWatcher = 1_024;

export function watchMethods(context: Context): Methods {
  const { messages, settings } = context;
  const decode = messages.decoder('WatchRequest');
  const encode = messages.encoder('WatchResponse');
  const stream = async (call: Call, caller: Caller): Promise<void> => {
    const source = await caller.watchSource();
    if (!call.isOpen) return;
    const watches = new WatchStream(context, source, call, caller, encode);
    const timer = setInterval(() => watches.notifyIdle(), settings.progressIntervalMs);
    const serve = async (): Promise<void> => {
      for await (const message of call.requests()) watches.handle(decode(message));
    };
    try {
      // The watches outlast the end of the requests.
      await new Promise<void>((resolve, reject) => {
        call.onClose(resolve);
        serve().catch(reject);
      });
    } finally {
      clearInterval(timer);
      watches.close();
    }
  };
  return { 'Watch/Watch': { role: 'read', stream } };
}

/** Takes events from its watchers in turn, and only as fast as the client reads them, so it holds no queue of its own. */
class WatchStream {
  readonly #watchers = new Map<string, Watcher>();
  /** The watchers that have events to take. */
  readonly #ready = new Set<Watcher>();
  #nextId = 0;
  #isProgressRequested = false;
  #isScheduled = false;
  readonly #context: Context;
  readonly #source: EtcdWatchSource;
  readonly #call: Call;
  readonly #caller: Caller;
  readonly #encode: (response: object) => Uint8Array;

  constructor(
    context: Context,
    source: EtcdWatchSource,
    call: Call,
    caller: Caller,
    encode: (response: object) => Uint8Array,
  ) {
    this.#context = context;
    this.#source = source;
    this.#call = call;
    this.#caller = caller;
    this.#encode = encode;
    call.onIdle = this.#schedule;
    call.onTick = () => this.#keepResumable();
  }

  handle({ create_request, cancel_request, progress_request }: Requests['WatchRequest']): void {
    if (create_request) this.#create(create_request);
    else if (cancel_request) this.#cancel(String(cancel_request.watch_id));
    else if (progress_request) this.#isProgressRequested = true;
    this.#schedule();
  }

  /** Reports the revision to the watchers that have asked for it, and got nothing since the last call. */
  notifyIdle(): void {
    if (!this.#call.isIdle) return;
    for (const watcher of this.#watchers.values()) {
      if (watcher.wantsProgress && watcher.isCurrent && !watcher.hasSentEvents) this.#tellRevision(watcher);
      watcher.hasSentEvents = false;
    }
  }

  close(): void {
    for (const watcher of this.#watchers.values()) this.#remove(watcher);
  }

  /**
   * A client resumes after the last revision that it was told. The history is bounded, unlike etcd's, so the watcher of
   * a quiet key is told a newer revision before that one is dropped, even if it has not asked for progress.
   */
  #keepResumable(): void {
    const { agingRevision = 0 } = this.#source;
    for (const watcher of this.#watchers.values()) {
      if (watcher.told >= agingRevision || !watcher.isCurrent) continue;
      if (!this.#call.isIdle) return;
      this.#tellRevision(watcher);
    }
  }

  #tellRevision(watcher: Watcher): void {
    watcher.told = this.#source.revision;
    this.#send({ watch_id: watcher.id });
  }

  #headed(response: object, revision: number): Uint8Array {
    return this.#encode({ header: this.#context.backend.header(revision), ...response });
  }

  #send(response: object, revision = this.#source.revision): void {
    this.#call.send({ parts: [this.#headed(response, revision)] });
  }

  readonly #notify = (watcher: Watcher): void => {
    this.#ready.add(watcher);
    this.#schedule();
  };

  /** Watchers are notified in the middle of an entry, and may take its events only after it. */
  readonly #schedule = (): void => {
    if (this.#isScheduled || (this.#ready.size === 0 && !this.#isProgressRequested)) return;
    this.#isScheduled = true;
    queueMicrotask(this.#pump);
  };

  readonly #pump = (): void => {
    const call = this.#call;
    for (const watcher of this.#ready) {
      if (!call.isOpen || !call.isIdle) break;
      if (!call.account.admits()) return call.account.wait(this.#pump);
      this.#ready.delete(watcher);
      this.#take(watcher);
      if (watcher.isBehind) this.#ready.add(watcher);
    }
    if (this.#isProgressRequested && this.#ready.size === 0) this.#answerProgress();
    this.#isScheduled = false;
  };

  /** A response's revision is that of its last event, because some clients resume after it. */
  #take(watcher: Watcher): void {
    const taken = watcher.take();
    if ('failure' in taken) {
      this.#remove(watcher);
      const reason = this.#denied(taken);
      // Auth was enabled. Clients give up a cancelled watch, but log in and resume when its stream is unavailable.
      if (taken.failure === 'userEmpty') {
        this.#call.finish(new GrpcError(Status.unavailable, etcdError(taken.failure).message));
      } else this.#send({ watch_id: watcher.id, canceled: true, cancel_reason: reason });
      return;
    }
    if ('oldest' in taken) {
      watcher.end();
      this.#send({ watch_id: watcher.id, canceled: true, compact_revision: taken.oldest }, 0);
      return;
    }
    for (const { events, bytes, isFragment } of taken) {
      const head = this.#headed({ watch_id: watcher.id, fragment: isFragment }, events.at(-1)!.revision);
      this.#call.send({ parts: [head, eventList(events, watcher.withPrevious)], heldBytes: bytes });
    }
  }

  /** A progress request is answered as soon as it is true of every watcher. */
  #answerProgress(): void {
    const watchers = [...this.#watchers.values()].filter((watcher) => !watcher.hasEnded);
    if (!watchers.every((watcher) => watcher.isCurrent)) return;
    this.#isProgressRequested = false;
    if (watchers.length > 0) this.#send({ watch_id: noWatchId });
  }

  #create(request: WatchCreateRequest): void {
    const { watchers: count, settings } = this.#context;
    const keys = { key: byteStringOf(request.key) || '\0', end: byteStringOf(request.range_end) };
    const reject = (reason: string): void =>
      this.#send({ watch_id: noWatchId, created: true, canceled: true, cancel_reason: reason });
    const weight = 1 + Math.floor((keys.key.length + keys.end.length) / keyBytesPerWatcher);
    let id = String(request.watch_id);
    if (keys.end !== '' && keys.end !== '\0' && keys.key >= keys.end) return reject('mvcc: watcher range is empty');
    const denial = this.#source.denial(keys);
    if (denial !== undefined) return reject(this.#denied(denial));
    if (count.open + weight > settings.maxWatchers) {
      return reject(
        `etcdserver: the limit of ${settings.maxWatchers} watchers is reached: see docs/reference/limits.md`,
      );
    }
    if (id === '0') {
      do id = String(this.#nextId++);
      while (this.#watchers.has(id));
    } else if (this.#watchers.has(id)) return reject('mvcc: duplicate watch ID provided on the WatchStream');
    const start = numberOf(request.start_revision);
    const from = start > 0 ? start : this.#source.revision + 1;
    const watcher = new Watcher(id, weight, this.#source, { keys, request, from }, this.#notify);
    count.open += weight;
    this.#watchers.set(id, watcher);
    this.#send({ watch_id: id, created: true });
    this.#ready.add(watcher);
  }

  /** Audits a denial, and returns it in the words that clients recognize. */
  #denied({ failure }: EtcdFailed): string {
    const error = etcdError(failure);
    this.#caller.audit(error);
    return `rpc error: code = ${statusName(error.status)} desc = ${error.message}`;
  }

  #cancel(id: string): void {
    const watcher = this.#watchers.get(id);
    if (watcher === undefined) return;
    this.#remove(watcher);
    this.#send({ watch_id: id, canceled: true });
  }

  #remove(watcher: Watcher): void {
    watcher.end();
    this.#ready.delete(watcher);
    this.#watchers.delete(watcher.id);
    this.#context.watchers.open -= watcher.weight;
  }
}
