import type { DiscoveredNode, Logger, LoggerLike } from '@raft/base';
import { Backoff, toLogger } from '@raft/base/helpers';
import { reduceError } from '@raft/base/internal';

/**
 * What a renewal found. `restored`: the registration was lost, and has been written again. `replaced`: a newer process
 * has registered under the same id, and its registration was left alone.
 */
export type Renewal =
  { readonly state: 'renewed' | 'replaced' } | { readonly state: 'restored'; readonly cause: string };

/** The requests that maintain one registration. The keeper makes one call at a time, so each needs a timeout. */
export interface Registrar {
  /** Writes the registration, also over that of another process. */
  write(self: DiscoveredNode, signal: AbortSignal): Promise<void>;
  /** Extends the registration's life, and writes it again if the registry has lost it. */
  renew(self: DiscoveredNode, signal: AbortSignal): Promise<Renewal>;
  /** Removes the registration, unless it is another process's by now. */
  erase(self: DiscoveredNode, signal: AbortSignal): Promise<void>;
}

/** How `RegistrationKeeper` names the registry and times its renewals. */
export interface RegistrationKeeperOptions {
  /** How log messages name the registry, such as `Consul`. */
  readonly name: string;
  /** The time to live of a registration. It is renewed after a third of this time. */
  readonly ttlMs: number;
  /** `true`: the renewals do not keep the process alive. Default false. */
  readonly unref?: boolean;
  /** Default: silent. */
  readonly logger?: LoggerLike | undefined;
}

/** Bounds of the pause after a failure or a repair. It doubles until a renewal on schedule finds nothing wrong. */
const firstPauseMs = 100;
const lastPauseMs = 1_000;

/** Implements a backend's `put` and `remove`: renews the registration, retries, and logs each loss. */
export class RegistrationKeeper {
  readonly #registrar: Registrar;
  readonly #options: RegistrationKeeperOptions;
  readonly #logger: Logger | undefined;
  /** The node that a write was last attempted for. A write that failed may still have arrived. */
  #written: DiscoveredNode | undefined;
  #kept: { readonly self: DiscoveredNode; readonly ending: AbortController } | undefined;
  #lastCall: Promise<unknown> = Promise.resolve();
  #timer: NodeJS.Timeout | undefined;
  /** Whether a renewal, or the pause after one, is under way. */
  #isBusy = false;
  #isCheckDue = false;
  #isClosed = false;
  readonly #backoff = new Backoff(null, { firstMs: firstPauseMs, maxMs: lastPauseMs, jitter: (ms) => ms });
  #isFailing = false;
  #isReplaced = false;

  constructor(registrar: Registrar, options: RegistrationKeeperOptions) {
    this.#registrar = registrar;
    this.#options = options;
    this.#logger = options.logger ? toLogger(options.logger) : undefined;
  }

  /** The node that is being kept registered. */
  get self(): DiscoveredNode | undefined {
    return this.#kept?.self;
  }

  /** See `RegistryBackend.put`. */
  put(self: DiscoveredNode, signal: AbortSignal): Promise<void> {
    return this.#inTurn(async () => {
      signal.throwIfAborted();
      this.#written = self;
      await this.#registrar.write(self, signal);
      signal.throwIfAborted();
      if (this.#isClosed) return;
      this.#stopRenewing();
      this.#kept = { self, ending: new AbortController() };
      this.#after(this.#options.ttlMs / 3, () => this.#renewOnSchedule());
    });
  }

  /** See `RegistryBackend.remove`. */
  remove(signal: AbortSignal): Promise<void> {
    this.#stopRenewing();
    return this.#inTurn(async () => {
      // A `put` may have finished meanwhile.
      this.#stopRenewing();
      if (this.#written !== undefined) await this.#registrar.erase(this.#written, signal);
      this.#written = undefined;
    });
  }

  /** Renews ahead of time. Call it when a view lacks the registration or fails, however often. Never rejects. */
  async check(): Promise<void> {
    if (this.#isBusy) this.#isCheckDue = true;
    else await this.#renew();
  }

  /** Stops renewing for good, and leaves the registration to expire. */
  close(): void {
    this.#isClosed = true;
    this.#stopRenewing();
  }

  #stopRenewing(): void {
    clearTimeout(this.#timer);
    this.#kept?.ending.abort();
    this.#kept = undefined;
    this.#isBusy = false;
    this.#isFailing = false;
    this.#isReplaced = false;
  }

  #renewOnSchedule(): void {
    this.#backoff.reset();
    void this.#renew();
  }

  async #renew(): Promise<void> {
    if (this.#kept === undefined) return;
    const { self, ending } = this.#kept;
    const { signal } = ending;
    const intervalMs = this.#options.ttlMs / 3;
    clearTimeout(this.#timer);
    this.#isBusy = true;
    this.#isCheckDue = false;
    const renewal = await this.#inTurn(async () => {
      signal.throwIfAborted();
      return this.#registrar.renew(self, signal);
    }).catch((error: unknown) => ({ state: 'failed', error }) as const);
    if (signal.aborted) return;

    const isSound = renewal.state === 'renewed' || renewal.state === 'replaced';
    const pauseMs = Math.min(isSound ? this.#backoff.boundMs : this.#backoff.nextMs(), intervalMs);
    const resume = (): void => {
      this.#isBusy = false;
      if (this.#isCheckDue || renewal.state === 'failed') void this.#renew();
      else this.#after(intervalMs - pauseMs, () => this.#renewOnSchedule());
    };
    this.#after(pauseMs, resume);
    this.#report(self.id, renewal);
  }

  /** Logs each loss, and the beginning of a state that lasts. */
  #report(id: string, renewal: Renewal | { readonly state: 'failed'; readonly error: unknown }): void {
    const subject = `the registration in ${this.#options.name}`;
    if (renewal.state === 'restored') {
      this.#logger?.warn({ id, cause: renewal.cause }, `${subject} was lost, and has been restored`);
    } else if (renewal.state === 'failed' && !this.#isFailing) {
      this.#logger?.warn({ id, err: reduceError(renewal.error) }, `${subject} could not be renewed; trying again`);
    } else if (renewal.state === 'replaced' && !this.#isReplaced) {
      this.#logger?.warn({ id }, `${subject} was replaced by another process with this node's id; stop one of the two`);
    }
    this.#isFailing = renewal.state === 'failed';
    if (!this.#isFailing) this.#isReplaced = renewal.state === 'replaced';
  }

  #after(delayMs: number, work: () => void): void {
    this.#timer = setTimeout(work, delayMs);
    if (this.#options.unref === true) this.#timer.unref();
  }

  /** Calls never overlap, or a renewal could bring back a registration that was just removed. */
  #inTurn<T>(call: () => Promise<T>): Promise<T> {
    const result = this.#lastCall.then(call);
    this.#lastCall = result.catch(() => {});
    return result;
  }
}
