import type { Kv } from './folder.js';

interface Write {
  readonly sentAt: number;
  readonly succeeded: Promise<boolean>;
}

/**
 * When this process last restarted the TTL of each key. Only its own monotonic clock counts: by a date from a machine
 * whose clock is ahead, a key would seem to have more time left than it has.
 */
export class RecentWrites {
  /** The earliest first. */
  readonly #writes = new Map<string, Write>();

  constructor(
    private readonly clock: Kv['clock'],
    private readonly keepMs: number,
  ) {}

  /** The write is known from its start, so that concurrent requests can share it. */
  run<T>(name: string, write: () => Promise<T>): Promise<T> {
    const sentAt = this.clock.now();
    for (const [other, earlier] of this.#writes) {
      if (sentAt - earlier.sentAt < this.keepMs) break;
      this.#writes.delete(other);
    }
    const written = write();
    const succeeded = written.then(
      () => true,
      () => false,
    );
    this.#writes.delete(name);
    this.#writes.set(name, { sentAt, succeeded });
    return written;
  }

  /** If a write was sent less than `ms` ago, whether it succeeds. */
  within(name: string, ms: number): Promise<boolean> | undefined {
    const write = this.#writes.get(name);
    const isRecent = write !== undefined && this.clock.now() - write.sentAt < Math.min(ms, this.keepMs);
    return isRecent ? write.succeeded : undefined;
  }
}
