import { clearInterval, clearTimeout, setInterval, setTimeout } from 'node:timers';
import { isDeepStrictEqual } from 'node:util';
import { notRenewed, type Renewal, type RenewalOrder, type Renewer, trustedShare } from '@raft/kv';
import { type Route, received, sharedNow, sharedTime, timeOf } from '../thread/protocol.js';
import type { Thread } from './thread.js';

/** The first renewal of a lease from this TTL on is due long after the thread has started, so its grant does not wait for that. */
const longTtlMs = 8_000;
/** The thread cannot ask a blocked host for new credentials, so it gets them ahead of need. */
const routeEveryMs = 1_000;
const longestTimerMs = 2 ** 31 - 1;

/** Has the thread renew the host's leases. The host reads their deadlines from shared memory, so they are right after a stall. */
export class ThreadRenewer implements Renewer {
  readonly #losses = new Map<string, RenewalOrder['lost']>();
  #route: Route | undefined;
  #routeTimer: NodeJS.Timeout | undefined;
  readonly #thread: Thread;
  readonly #readRoute: (() => Route) | undefined;

  /** `route` is for a cluster on other machines. */
  constructor(thread: Thread, readRoute?: () => Route) {
    this.#thread = thread;
    this.#readRoute = readRoute;
    thread.on('lost', ({ id, why, cause }) => this.#losses.get(id)?.(why, cause && received(cause)));
    thread.on('needsRoute', () => this.passRoute(true));
  }

  async prepare(ttlMs: number): Promise<void> {
    if (ttlMs < longTtlMs) await this.#thread.online();
  }

  start({ id, ttlMs, ageMs, lost }: RenewalOrder): Renewal {
    const sentAt = sharedNow() - ageMs;
    const trustedUntil = sharedTime(sentAt + ttlMs * trustedShare);
    const trustedMs = (): number => timeOf(trustedUntil) - sharedNow();
    // This timer also keeps the process alive, and ends the lease if the thread itself is blocked.
    const arm = (): NodeJS.Timeout => setTimeout(check, Math.min(longestTimerMs, Math.max(1, trustedMs())));
    const check = (): void => {
      if (trustedMs() <= 0) return lost(notRenewed(ttlMs), undefined);
      timer = arm();
    };
    let timer = arm();
    this.#losses.set(id, lost);
    this.passRoute();
    if (this.#readRoute !== undefined) this.#routeTimer ??= setInterval(() => this.passRoute(), routeEveryMs).unref();
    this.#thread.send({ type: 'renew', id, ttlMs, sentAt, trustedUntil });
    const stop = (): void => {
      clearTimeout(timer);
      if (this.#losses.delete(id)) this.#thread.send({ type: 'forget', id });
      if (this.#losses.size > 0) return;
      clearInterval(this.#routeTimer);
      this.#routeTimer = undefined;
    };
    return { trustedMs, stop };
  }

  /** Members move and credentials are rotated, and the functions that read those cannot cross to the thread. */
  passRoute(isRequested = false): void {
    if (this.#losses.size === 0 && !isRequested) return;
    const before = this.#route;
    try {
      this.#route = this.#readRoute?.();
    } catch {
      // The thread keeps the previous credentials. The host's own connection reports the error.
    }
    const route = this.#route;
    if (route !== undefined && (isRequested || !isDeepStrictEqual(route, before)))
      this.#thread.send({ type: 'route', route });
  }
}
