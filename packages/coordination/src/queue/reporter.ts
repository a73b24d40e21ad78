import { RaftError } from '@raft/base';
import type { KvEvictions } from '@raft/kv/internal';
import { errorText } from '../error-text.js';
import type { QueueApi } from './api.js';

const remindAfterMs = 3_600_000;

/**
 * Returns a function that passes errors to `onError`, and never throws. Without `onError` it emits process warnings,
 * but not the same one twice in a row.
 */
export function reporterOf<J extends { readonly id: string }>(
  queue: string,
  onError?: (error: unknown, job?: J) => unknown,
): (error: unknown, job?: J) => void {
  let lastWarning = '';
  const warn = (error: unknown, job?: J): void => {
    const isOurs = error instanceof RaftError;
    const namesJob = isOurs && job !== undefined && error.details.id === job.id;
    const text = errorText(isOurs && (job === undefined || namesJob) ? error.message : error);
    const warning = namesJob ? text.replace(`job ${job.id}`, '') : text;
    if (warning === lastWarning) return;
    lastWarning = warning;
    const what = job === undefined ? 'the worker' : `job ${job.id}`;
    process.emitWarning(namesJob ? text : `${what} of the queue '${queue}' failed: ${text}`, {
      type: 'RaftQueueWarning',
    });
  };
  return (error, job) => void (async () => (onError ?? warn)(error, job))().catch((thrown) => warn(thrown, job));
}

/**
 * Returns a function that takes the eviction counts from the result of each claim. It reports when they have grown, at
 * most once an hour.
 */
export function evictionReporterOf(api: QueueApi, report: (error: unknown) => void): (counts?: KvEvictions) => void {
  let known: number | undefined;
  let quietUntil = Number.NEGATIVE_INFINITY;
  return (evicted = { results: 0, ids: 0 }) => {
    const { results, ids } = evicted;
    known = Math.min(known ?? results + ids, results + ids);
    if (results + ids === known || api.kv.clock.now() < quietUntil) return;
    [known, quietUntil] = [results + ids, api.kv.clock.now() + remindAfterMs];
    const lost = `${results} results${ids > 0 ? ` and ${ids} custom ids` : ''}`;
    const message = `the map is full, so the queue '${api.name}' has lost ${lost} before the end of their retention. Raise the quota, or shorten the retention`;
    report(new RaftError('RAFT_QUOTA_EXCEEDED', message, { details: { evicted } }));
  };
}
