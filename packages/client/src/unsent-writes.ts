import { RaftError, type Timer } from '@raft/base';
import { setTimer } from '@raft/base/internal';
import type { Link } from './link.js';

/** The health check `overload` asks in how many seconds calls were rejected, so each second needs a report. */
const reportMs = 250;

/**
 * Reports the writes that have failed before they were ever sent, for the node's metrics. The node itself counts those
 * that it has received. The counts travel in a ping.
 */
export class UnsentWrites {
  readonly #counts = new Map<string, number>();
  #timer: Timer | undefined;
  readonly #currentLink: () => Link | null;

  constructor(currentLink: () => Link | null) {
    this.#currentLink = currentLink;
  }

  failed(error: unknown, isThrottled = false): void {
    const code = error instanceof RaftError ? error.code : 'aborted';
    const reason = isThrottled ? 'throttled' : code;
    this.#counts.set(reason, (this.#counts.get(reason) ?? 0) + 1);
    this.reportSoon();
  }

  /** Also call it when a node has responded: without a connection, the counts are kept. */
  reportSoon(): void {
    if (this.#counts.size > 0) this.#timer ??= setTimer(() => this.#report(), reportMs);
  }

  close(): void {
    this.#timer?.cancel();
  }

  #report(): void {
    this.#timer = undefined;
    const link = this.#currentLink();
    if (link?.status == null) return;
    link.write(JSON.stringify(['ping', Object.fromEntries(this.#counts)]));
    link.flush();
    this.#counts.clear();
  }
}
