import { abortPrefix } from '@raft/kv/internal';
import { repeatUntil } from '../waiting.js';
import type { QueueApi } from './api.js';

/** Follows the notices that the map writes when an active job is cancelled or removed. */
export class Removals {
  /** The outcomes by job sequence number. A notice can arrive before the response to the claim of its job. */
  readonly outcomes = new Map<string, 'cancelled' | 'removed'>();

  constructor({ kv, prefix: queuePrefix }: QueueApi, signal: AbortSignal, onNotice: () => void) {
    const prefix = `${queuePrefix}results/${abortPrefix}`;
    void repeatUntil(signal, kv.clock, async () => {
      this.outcomes.clear();
      for await (const { events } of kv.watchBatches({ prefix, initial: true, signal })) {
        for (const event of events) {
          if (event.type !== 'put') continue;
          const outcome = Object(event.value).outcome === 'cancelled' ? 'cancelled' : 'removed';
          this.outcomes.set(event.key.slice(prefix.length), outcome);
        }
        onNotice();
        for (const { type, key } of events) if (type === 'delete') this.outcomes.delete(key.slice(prefix.length));
      }
    });
  }
}
