import type { QueueStatus } from '@raft/coordination';
import type { Read } from '../data/map.js';
import type { QueueRef } from './requests.js';

export interface ListedQueue {
  readonly queue: QueueRef;
  readonly status: QueueStatus;
}

interface QueuePage {
  readonly queues: readonly (QueueStatus & { readonly namespace: string })[];
  readonly next: string | null;
}

/** The queues that the caller may read, in all namespaces, in the order of their prefixes. */
export async function allQueues(read: Read): Promise<ListedQueue[]> {
  const found: ListedQueue[] = [];
  for (let after: string | null = ''; after !== null;) {
    const page: QueuePage = await read({ type: 'queue', read: 'queues', nested: true, now: Date.now(), after });
    for (const status of page.queues) {
      found.push({ status, queue: { queue: status.name, namespace: status.namespace } });
    }
    after = page.next;
  }
  return found;
}
