import type { JobRules } from '../recipes/queue/editor.js';
import { maxEvictions } from '../recipes/queue/eviction.js';
import { countStall, jobTransitions, requeue } from '../recipes/queue/transitions.js';
import { flatKey } from '../tree/flat-key.js';

/**
 * The job lifecycle of application version 4, where it differs from the current one. Worker shutdowns may interrupt a
 * job any number of times. A single stall (an expired claim) marks the job to run alone. Eviction deletes a completed
 * job's whole record, including its custom id. Old log entries replay through these rules, so they must never change.
 */
export const version4Jobs: JobRules = {
  ...jobTransitions,

  requeue,

  stall(editor, job, error) {
    if (job.meta.excused === job.token) editor.setMeta(job.id, { event: 'released' });
    else countStall(editor, job, error, () => ({ hasStalled: true }));
  },

  shrinkResults: (editor) => editor.evict(editor.queue.results.oldest!),

  evictResults({ store, queues, quota }, { index }) {
    for (let evicted = 0; evicted < maxEvictions && quota.needsEviction; evicted++) {
      // Do not evict a result that the current log entry has written: the callers that wait for it have not seen it
      // yet.
      const queue = queues.byResults.find(({ results }) => results.oldest!.version < index);
      if (queue === undefined) return;
      store.delete(flatKey(queue.prefix, `results/${queue.results.oldest!.name}`), index);
    }
  },
};
