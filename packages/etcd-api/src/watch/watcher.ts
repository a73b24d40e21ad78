import type { EtcdCursor, EtcdEvent, EtcdFailed, EtcdKeys, EtcdWatchSource } from '@raft/kv/etcd';
import type { WatchCreateRequest } from '../protocol/messages.js';

/** A response ends with the revision that brings it to about this size: well below the 4 MiB that clients accept by default. */
const responseBytes = 512 * 1024;
const Filter = { noPut: 0, noDelete: 1 } as const;

/** The events of one response. */
export interface Portion {
  readonly events: readonly EtcdEvent[];
  readonly bytes: number;
  /** The next response has more of the same revision. */
  readonly isFragment: boolean;
}

/** One watch: a cursor into the member's history, and what its client has asked for. */
export class Watcher {
  readonly withPrevious: boolean;
  readonly wantsProgress: boolean;
  /** Since the last progress notification was due. */
  hasSentEvents = false;
  hasEnded = false;
  /** The revision after which its client would resume. */
  told: number;
  readonly #from: number;
  readonly #cursor: EtcdCursor;
  readonly #omits: { readonly puts: boolean; readonly deletes: boolean };
  readonly #allowsFragments: boolean;
  readonly #source: EtcdWatchSource;

  constructor(
    readonly id: string,
    /** As how many watchers it counts. */
    readonly weight: number,
    source: EtcdWatchSource,
    { keys, request, from }: { readonly keys: EtcdKeys; readonly request: WatchCreateRequest; readonly from: number },
    notify: (watcher: Watcher) => void,
  ) {
    this.#source = source;
    this.withPrevious = request.prev_kv;
    this.wantsProgress = request.progress_notify;
    this.#from = from;
    this.told = from - 1;
    this.#allowsFragments = request.fragment;
    this.#omits = { puts: request.filters.includes(Filter.noPut), deletes: request.filters.includes(Filter.noDelete) };
    this.#cursor = source.open(keys, from, request.prev_kv, () => notify(this));
  }

  /** Whether it has more to take. */
  get isBehind(): boolean {
    return !this.hasEnded && !this.#cursor.isCurrent;
  }

  /** Whether it has taken everything up to the member's revision, and starts no later. */
  get isCurrent(): boolean {
    return !this.hasEnded && this.#cursor.isCurrent && this.#from <= this.#source.revision + 1;
  }

  end(): void {
    this.hasEnded = true;
    this.#cursor.close();
  }

  /** The next events, or the oldest revision if they were compacted, or why its user may no longer have them. */
  take(): readonly Portion[] | { readonly oldest: number } | EtcdFailed {
    const taken = this.#cursor.take();
    if ('failure' in taken || 'oldest' in taken) return taken;
    const wanted = taken.events.filter(({ pair }) => !(pair === null ? this.#omits.deletes : this.#omits.puts));
    const portions: Portion[] = [];
    let first = 0;
    let bytes = 0;
    for (const [i, { key, revision, pair, previous }] of wanted.entries()) {
      bytes += 2 * key.length + (pair?.text.length ?? 0) + (this.withPrevious ? (previous?.text.length ?? 0) : 0) + 50;
      const following = wanted[i + 1];
      const isFragment = following?.revision === revision;
      if (following !== undefined && (bytes < responseBytes || (isFragment && !this.#allowsFragments))) continue;
      portions.push({ events: wanted.slice(first, i + 1), bytes, isFragment });
      [first, bytes] = [i + 1, 0];
    }
    this.told = wanted.at(-1)?.revision ?? this.told;
    this.hasSentEvents ||= portions.length > 0;
    return portions;
  }
}
