/** Each worker of `work` has a key under `workers/`, through which other processes list it and change its settings. */
import type { ApplyOptions, ReadOptions } from '@raft/base';
import { thisProcess } from '../keys.js';
import { nextEvent, repeatUntil } from '../waiting.js';
import type { QueueApi } from './api.js';
import type { Presence } from './presence.js';
import { sendTogether } from './together.js';
import type { WorkerInfo, WorkerSettings } from './types.js';

/** `isRequest` marks a value that another process has written. */
type Stored = Omit<WorkerInfo, 'id'> & { readonly isRequest?: boolean };

function isValid(value: unknown): value is Stored {
  const { process, concurrency, paused } = Object(value);
  return (
    typeof process === 'string' && Number.isSafeInteger(concurrency) && concurrency > 0 && typeof paused === 'boolean'
  );
}

export async function listWorkers({ kv, prefix }: QueueApi, options: ReadOptions | undefined): Promise<WorkerInfo[]> {
  const all = `${prefix}workers/`;
  const workers: WorkerInfo[] = [];
  for await (const { key, value } of kv.scan({ prefix: all, limit: 1_000 }, options)) {
    if (!isValid(value)) continue;
    const { process, concurrency, paused } = value;
    workers.push({ id: key.slice(all.length), process, concurrency, paused });
  }
  return workers;
}

export async function requestSettings(
  { kv, prefix }: QueueApi,
  id: string,
  changes: Partial<WorkerSettings>,
  options: Pick<ApplyOptions, 'signal' | 'timeoutMs'> | undefined,
): Promise<boolean> {
  const key = `${prefix}workers/${id}`;
  for (;;) {
    const entry = await kv.get(key, options);
    if (entry?.lease === undefined || !isValid(entry.value)) return false;
    const { version, lease, value: current } = entry;
    const paused = changes.paused ?? current.paused;
    const concurrency = changes.concurrency ?? current.concurrency;
    const value = { ...current, paused, concurrency, isRequest: true };
    if ((await kv.txn({ if: [{ key, version }], then: [{ type: 'set', key, value, lease }] }, options)).ok) return true;
  }
}

interface Registered {
  readonly settings: WorkerSettings;
  configure(settings: WorkerSettings): void;
}

/**
 * Maintains one worker's key under `workers/`. The worker also runs without the key, for example while the map is full.
 */
export class Registration {
  readonly #api: QueueApi;
  readonly #presence: Presence;
  readonly #worker: Registered;
  #place: { readonly key: string; readonly lease: string } | undefined;

  constructor(api: QueueApi, presence: Presence, worker: Registered) {
    this.#api = api;
    this.#presence = presence;
    this.#worker = worker;
  }

  /** Resolves when the signal has aborted and the key is deleted. Never throws. */
  async keep(signal: AbortSignal): Promise<void> {
    void repeatUntil(signal, this.#api.kv.clock, () => this.#register(signal));
    if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve));
    await Promise.all([this.#delete(), this.#presence.leave(this)]);
  }

  /** Call when the settings have changed. */
  publish(): void {
    if (this.#place === undefined) return;
    this.#api.kv.txn({ then: [{ type: 'set', ...this.#place, value: this.#value() }] }).catch(() => {});
  }

  #value(): Stored {
    return { process: thisProcess(), ...this.#worker.settings };
  }

  async #delete(): Promise<void> {
    const key = this.#place?.key;
    this.#place = undefined;
    if (key !== undefined && !this.#api.kv.holdings.hasEnded) await sendTogether(this.#api, { type: 'delete', key });
  }

  /** Writes the worker's key, and applies requested settings until the key is deleted. */
  async #register(signal: AbortSignal): Promise<void> {
    const { kv, prefix } = this.#api;
    const lease = await this.#presence.join(this);
    signal.throwIfAborted();
    // The lease id makes the key unique in the cluster. Remember the key before writing it, so that a retry reuses it
    // instead of listing the worker twice.
    const key = this.#place?.key ?? `${prefix}workers/${lease}-${this.#presence.nextNumber()}`;
    this.#place = { key, lease };
    const { index } = await kv.txn({ then: [{ type: 'set', key, lease, value: this.#value() }] });
    await nextEvent(kv, { key, from: index + 1, signal }, (event) => {
      if (event.type === 'put' && isValid(event.value) && event.value.isRequest === true) {
        this.#worker.configure({ paused: event.value.paused, concurrency: event.value.concurrency });
      }
      return event.type === 'delete';
    });
  }
}
