import type { Write } from '../engine/operations.js';
import type { TxnCommand } from '../protocol.js';
import { QueueEditor, type QueueHost } from '../recipes/queue/editor.js';
import { queueKeyOf } from '../recipes/queue/layout.js';
import { factsOf, recordCompletion } from '../recipes/queue/outcomes.js';

/**
 * A worker of application version 2 acknowledges a job by deleting its three keys, if it still has the claim. For such
 * a transaction this returns a further step, which records that the job has completed.
 */
export function recordOfVersion2Ack({ if: conditions, then = [] }: TxnCommand, host: QueueHost): Write[] {
  const parts = conditions?.length === 3 && then[0]?.type === 'delete' ? queueKeyOf(then[0].key) : undefined;
  if (parts === undefined || host.store.version < 4) return [];
  const { prefix, name } = parts;
  const isAck = ['jobs', 'claims', 'attempts'].every(
    (folder, i) => then[i]?.type === 'delete' && then[i].key === `${prefix}${folder}/${name}`,
  );
  const job = host.queues.byPrefix.get(prefix)?.jobs.get(name);
  if (!isAck || job?.state !== 'active') return [];
  const facts = factsOf(job, (path) => host.store.tree.get(prefix + path));
  return [
    {
      op: 'recipe',
      prefix,
      run: (moment) => recordCompletion(new QueueEditor(host, host.queues.open(prefix), moment), facts, {}, undefined),
    },
  ];
}
