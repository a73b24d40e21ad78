import { clearTimeout, setTimeout } from 'node:timers';
import { notRenewed, type Renewal, type RenewalOrder, type Renewer, trustedShare } from '@raft/kv';
import { type Credentials, received, sharedNow, sharedTime, timeOf } from '../thread/protocol.js';
import type { Thread } from './thread.js';

/** The first renewal of a lease from this TTL on is due long after the thread has started, so its grant does not wait for that. */
const longTtlMs = 8_000;
const longestTimerMs = 2 ** 31 - 1;

/** Has the thread renew the host's leases. The host reads their deadlines from shared memory, so they are right after a stall. */
export class ThreadRenewer implements Renewer {
  readonly #losses = new Map<string, RenewalOrder['lost']>();
  #sentCredentials = '';

  /** `credentials` is for a cluster on other machines. */
  constructor(
    private readonly thread: Thread,
    private readonly credentials?: () => Credentials,
  ) {
    thread.on('lost', ({ id, why, cause }) => this.#losses.get(id)?.(why, cause && received(cause)));
  }

  async prepare(ttlMs: number): Promise<void> {
    if (ttlMs < longTtlMs) await this.thread.online();
  }

  start({ id, ttlMs, ageMs, lost }: RenewalOrder): Renewal {
    const sentAt = sharedNow() - ageMs;
    const trustedUntil = sharedTime(sentAt + ttlMs * trustedShare);
    const trustedMs = (): number => timeOf(trustedUntil) - sharedNow();
    // This timer also keeps the process alive, and ends the lease if the thread itself is blocked.
    const arm = (): NodeJS.Timeout => setTimeout(check, Math.min(longestTimerMs, Math.max(1, trustedMs())));
    const check = (): void => {
      if (trustedMs() <= 0) return lost(notRenewed(ttlMs), undefined);
      this.#passCredentials();
      timer = arm();
    };
    let timer = arm();
    this.#losses.set(id, lost);
    this.#passCredentials();
    this.thread.send({ type: 'renew', id, ttlMs, sentAt, trustedUntil });
    const stop = (): void => {
      clearTimeout(timer);
      if (this.#losses.delete(id)) this.thread.send({ type: 'forget', id });
    };
    return { trustedMs, stop };
  }

  /** Tokens and certificates are rotated, and the functions that read them cannot cross to the thread. */
  #passCredentials(): void {
    try {
      const credentials = this.credentials?.();
      const text = JSON.stringify(credentials);
      if (credentials !== undefined && text !== this.#sentCredentials)
        this.thread.send({ type: 'credentials', credentials });
      this.#sentCredentials = text;
    } catch {
      // The thread keeps the previous ones. The host's own connection reports the error.
    }
  }
}
