import { isDeepStrictEqual } from 'node:util';
import type {
  BootstrapRecord,
  DiscoveredNode,
  Discovery,
  DiscoveryChange,
  DiscoveryDescription,
  LoggerLike,
} from '@raft/base';
import { RaftError } from '@raft/base';
import { Backoff, cancellable, pause, toLogger } from '@raft/base/helpers';
import { reduceError } from '@raft/base/internal';
import { isOwn } from './own-registration.js';

/** The registered nodes at a position in the registry's history. Of several entries with one id, the last counts. */
export interface RegistryView {
  readonly nodes: readonly DiscoveredNode[];
  /** Passed to the next `view` of a watch as `after`. A backend that polls can use any constant. */
  readonly position: string;
  /** What to check if nodes are missing from this view: `the name does not exist: check its spelling`. */
  readonly advice?: string;
  /** See `DiscoveryDescription.incomplete`. */
  readonly incomplete?: string | undefined;
}

/**
 * The adapter for one kind of registry. Any call may reject with any error. When its signal aborts, the result is no
 * longer awaited and the call should release its resources.
 */
export interface RegistryBackend {
  /** Registers the node, and keeps it registered until `remove`. A second call replaces the first. */
  put(self: DiscoveredNode, signal: AbortSignal): Promise<void>;
  /** Removes the registration, if there is one. */
  remove(signal: AbortSignal): Promise<void>;
  /** The current view. With `after`, waits until the view may differ from that position, or a refresh is due. */
  view(signal: AbortSignal, after?: string): Promise<RegistryView>;
  /** Releases connections and timers. */
  close(): Promise<void>;
  /** See `BootstrapRecord`. */
  readonly bootstrapRecord?: BackendRecord;
}

interface BackendRecord {
  readonly name: string;
  read(signal: AbortSignal): Promise<string | null>;
  write(clusterUuid: string, signal: AbortSignal): Promise<void>;
  readonly of?: (clusterId: string) => BackendRecord;
}

/** How `registryDiscovery` names the registry and times its calls. */
export interface RegistryOptions {
  /** How log and error messages name the registry, such as `Consul at 127.0.0.1:8500`. */
  readonly name: string;
  /**
   * Where nodes are searched for, as it should appear at the end of the message "found 1 of 3 nodes in …". Default:
   * `name`.
   */
  readonly where?: string;
  /** See `DiscoveryDescription.removal`. */
  readonly removal?: string;
  /** See `Discovery.namingAdvice`. */
  readonly namingAdvice?: string | undefined;
  /** How long a call may take. Default 10,000. */
  readonly timeoutMs?: number;
  /** Extra time allowed for a long poll. Default 30,000. */
  readonly refreshIntervalMs?: number;
  /** The time to live of a registration. A node renews it within this time, also after an outage. Default: unknown. */
  readonly ttlMs?: number;
  /** Default: silent. */
  readonly logger?: LoggerLike;
}

/** Bounds of the exponential backoff, with jitter, after a failed watch. */
const firstPauseMs = 200;
const lastPauseMs = 10_000;
/** The limit of the removal in `stop`, for which a process's exit waits. */
const lastRemovalMs = 4_000;

/** Implements `Discovery` on top of a registry backend. It adds timeouts and retries, and turns views into changes. */
export function registryDiscovery(backend: RegistryBackend, options: RegistryOptions): Discovery {
  return new RegistryDiscovery(backend, options);
}

class RegistryDiscovery implements Discovery {
  readonly bootstrapRecord?: BootstrapRecord;
  readonly namingAdvice: string | undefined;
  readonly #backend: RegistryBackend;
  readonly #options: RegistryOptions & Required<Pick<RegistryOptions, 'timeoutMs' | 'refreshIntervalMs'>>;
  readonly #ending = new AbortController();
  #isStarted = false;
  #isUnregistering = false;
  #self: DiscoveredNode | undefined;
  #advice: string | undefined;
  #incomplete: string | undefined;
  #failure: string | undefined;

  constructor(backend: RegistryBackend, options: RegistryOptions) {
    this.#backend = backend;
    this.namingAdvice = options.namingAdvice;
    const { timeoutMs = 10_000, refreshIntervalMs = 30_000 } = options;
    this.#options = { ...options, timeoutMs, refreshIntervalMs };
    if (backend.bootstrapRecord !== undefined) this.bootstrapRecord = this.#timed(backend.bootstrapRecord);
  }

  #timed(record: BackendRecord): BootstrapRecord {
    const { name, of } = record;
    return {
      name,
      read: () => this.#call((signal) => record.read(signal)),
      write: (clusterUuid) => this.#call((signal) => record.write(clusterUuid, signal)),
      ...(of !== undefined && { of: (clusterId) => this.#timed(of.call(record, clusterId)) }),
    };
  }

  describe(): DiscoveryDescription {
    const { name, where = name, removal } = this.#options;
    const advice = this.#advice ?? 'check that the other nodes are running and use the same registry';
    return {
      where,
      advice,
      ...(removal !== undefined && { removal }),
      ...(this.#incomplete !== undefined && { incomplete: this.#incomplete }),
      ...(this.#failure !== undefined && { failure: this.#failure }),
    };
  }

  /** Checks that the registry responds. */
  async start(): Promise<void> {
    if (this.#ending.signal.aborted) throw this.#error('was stopped; create a new instance');
    await this.#call((signal) => this.#view(signal));
    this.#isStarted = true;
  }

  async stop(): Promise<void> {
    if (this.#ending.signal.aborted) return;
    // A removal that is still pending has had its time, and a second one would wait for the same registry.
    if (this.#self !== undefined && !this.#isUnregistering) {
      await this.#remove(Math.min(this.#options.timeoutMs, lastRemovalMs)).catch(() => {});
    }
    this.#ending.abort();
    await this.#backend.close();
  }

  async register(self: DiscoveredNode): Promise<void> {
    this.#self = self;
    await this.#call((signal) => this.#backend.put(self, signal));
  }

  async unregister(): Promise<void> {
    this.#isUnregistering = true;
    try {
      await this.#remove(this.#options.timeoutMs);
    } finally {
      this.#isUnregistering = false;
    }
  }

  async #remove(limitMs: number): Promise<void> {
    await this.#call((signal) => this.#backend.remove(signal), limitMs);
    this.#self = undefined;
  }

  async getNodes(): Promise<DiscoveredNode[]> {
    this.#checkStarted();
    const view = await this.#call((signal) => this.#view(signal));
    this.#incomplete = view.incomplete;
    return this.#others(view);
  }

  async *watch({ signal }: { readonly signal?: AbortSignal } = {}): AsyncGenerator<DiscoveryChange> {
    this.#checkStarted();
    const { name, timeoutMs, refreshIntervalMs, ttlMs = 0, logger } = this.#options;
    const ended = signal === undefined ? this.#ending.signal : AbortSignal.any([this.#ending.signal, signal]);
    const known = new Map<string, DiscoveredNode>();
    let position: string | undefined;
    const backoff = new Backoff(null, { firstMs: firstPauseMs, maxMs: lastPauseMs });
    // After an outage the registry may have expired live nodes. They get a grace period to register again before they
    // count as removed.
    let wasAway = false;
    const graceMs = Math.max(refreshIntervalMs, ttlMs);
    let doubtsUntil = Number.NEGATIVE_INFINITY;
    const missingSince = new Map<string, number>();
    const isGone = (id: string): boolean => {
      const now = performance.now();
      const since = missingSince.get(id) ?? (now < doubtsUntil ? now : Number.NEGATIVE_INFINITY);
      missingSince.set(id, since);
      return now - since >= graceMs;
    };
    while (!ended.aborted) {
      try {
        const began = performance.now();
        const hasWaited = position !== undefined;
        const limitMs = timeoutMs + (hasWaited ? refreshIntervalMs : 0);
        const view = await request((own) => this.#view(own, position), ended, limitMs);
        if (wasAway) doubtsUntil = performance.now() + graceMs;
        wasAway = false;
        for (const { id } of view.nodes) missingSince.delete(id);
        const changes = [...changesTo(known, this.#others(view), isGone)];
        position = view.position;
        // Reset the retry delay only after a long poll has succeeded. The first request does not wait, and may work
        // even if long polls always fail.
        if (hasWaited) backoff.reset();
        yield* changes;
        // Clear `incomplete` only now that the caller has consumed all changes. Otherwise it could bootstrap a cluster
        // from a partial list.
        this.#incomplete = view.incomplete;
        // A long poll that returns at once without changes may keep doing so; avoid a busy loop.
        const isIdle = hasWaited && changes.length === 0 && performance.now() - began < firstPauseMs;
        if (isIdle) await pause(firstPauseMs, ended);
      } catch (error) {
        if (ended.aborted) return;
        // Start over with a full view; the diff shows what changed meanwhile.
        position = undefined;
        wasAway = true;
        this.#failure = this.#failed(error).message;
        const delayMs = backoff.nextMs();
        if (logger) toLogger(logger).warn({ err: error, pauseMs: backoff.boundMs }, `${name} request failed; retrying`);
        await pause(delayMs, ended);
      }
    }
  }

  async #view(signal: AbortSignal, after?: string): Promise<RegistryView> {
    const view = await this.#backend.view(signal, after);
    this.#failure = undefined;
    this.#advice = view.advice;
    this.#incomplete = view.incomplete ?? this.#incomplete;
    return view;
  }

  /**
   * The nodes of a view, one per id, without this node's own registration. Another process that is registered under
   * this node's id is included.
   */
  #others({ nodes }: RegistryView): DiscoveredNode[] {
    const self = this.#self;
    const byId = [...new Map(nodes.map((node) => [node.id, node])).values()];
    return self === undefined ? byId : byId.filter((node) => !isOwn(self, node));
  }

  #checkStarted(): void {
    if (!this.#isStarted || this.#ending.signal.aborted) throw this.#error('is not started; await start() first');
  }

  async #call<T>(work: (signal: AbortSignal) => Promise<T>, limitMs = this.#options.timeoutMs): Promise<T> {
    if (this.#ending.signal.aborted) throw this.#error('was stopped');
    try {
      return await request(work, this.#ending.signal, limitMs);
    } catch (cause) {
      throw this.#failed(cause);
    }
  }

  #failed(cause: unknown): RaftError {
    return this.#error(`request failed: ${RaftError.from(cause).message}`, cause);
  }

  #error(what: string, cause?: unknown): RaftError {
    return new RaftError('RAFT_DISCOVERY_UNAVAILABLE', `${this.#options.name} ${what}`, { cause });
  }
}

function request<T>(work: (own: AbortSignal) => Promise<T>, signal: AbortSignal, timeoutMs: number): Promise<T> {
  return cancellable(work, { signal, timeoutMs }).catch((error: unknown) => Promise.reject(reduceError(error)));
}

/**
 * Yields the differences between `known` and `nodes`, and updates `known` to match. A missing node is reported as
 * removed only if `isGone` returns true for it.
 */
function* changesTo(
  known: Map<string, DiscoveredNode>,
  nodes: readonly DiscoveredNode[],
  isGone: (id: string) => boolean,
): Generator<DiscoveryChange> {
  const ids = new Set(nodes.map(({ id }) => id));
  for (const [id, node] of [...known]) {
    if (ids.has(id) || !isGone(id)) continue;
    known.delete(id);
    yield { type: 'removed', node };
  }
  for (const node of nodes) {
    const before = known.get(node.id);
    if (before !== undefined && isDeepStrictEqual(before, node)) continue;
    known.set(node.id, node);
    yield { type: before === undefined ? 'added' : 'updated', node };
  }
}
