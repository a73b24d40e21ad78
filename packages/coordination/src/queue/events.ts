/** The events of a queue follow from the changes of its keys, so they cost nothing while nobody reads them. */
import type { KvEvent } from '@raft/kv';
import { closing, type JobMeta } from '@raft/kv/internal';
import { Scope } from '../waiting.js';
import { type QueueApi, readQueue, tooOld } from './api.js';
import { resultIn, type StoredOutcome } from './results.js';
import type { QueueEvent, QueueEventsOptions } from './types.js';

/** The values that one log entry has written for one job, by their directory. */
interface Written {
  readonly sequence: string;
  readonly revision: number;
  readonly values: Map<string, unknown>;
}

export function eventsOf(api: QueueApi, { from, signal }: QueueEventsOptions): AsyncGenerator<QueueEvent, void> {
  const { kv, prefix } = api;
  // It is read at the call, so that the events begin there and not at the first `next`.
  const start = readQueue<number>(kv, 'events', { read: 'version' }, { consistency: 'local' });
  start.catch(() => {});
  const closed = new AbortController();
  async function* events(): AsyncGenerator<QueueEvent, void> {
    using scope = new Scope(signal, closed.signal);
    try {
      const { value: version, index } = await start;
      // A cluster at version 1 is new, and about to rise.
      if (version === 2 || version === 3) throw tooOld('events', 4);
      for await (const batch of kv.watchBatches({ prefix, from: from ?? index + 1, signal: scope.signal })) {
        for (const written of byJob(batch.events, prefix)) {
          scope.signal.throwIfAborted();
          yield* eventsIn(written);
        }
      }
    } catch (error) {
      if (!closed.signal.aborted) throw error;
    }
  }
  return closing(events(), () => void closed.abort());
}

function byJob(changes: readonly KvEvent<unknown>[], prefix: string): Iterable<Written> {
  const jobs = new Map<string, Written>();
  for (const change of changes) {
    const [, directory = '', sequence] = /^(\w+)\/(\d{16})(?:-ended)?$/.exec(change.key.slice(prefix.length)) ?? [];
    if (change.type !== 'put' || sequence === undefined) continue;
    const key = `${change.version}/${sequence}`;
    if (!jobs.has(key)) jobs.set(key, { sequence, revision: change.version, values: new Map() });
    jobs.get(key)!.values.set(directory, change.value);
  }
  return jobs.values();
}

function* eventsIn({ sequence, revision, values }: Written): Generator<QueueEvent> {
  const meta: JobMeta = Object(values.get('meta'));
  const stored: StoredOutcome = Object(values.get('results'));
  const [claim, progress] = [Object(values.get('claims')), Object(values.get('progress'))];
  const job = { id: meta.id ?? stored.id ?? claim.id ?? progress.id ?? sequence, revision };
  const { event, error = '', dueAt = 0 } = meta;
  if (values.has('progress')) yield { type: 'progress', ...job, progress: progress.value };
  if (event === 'failed' || event === 'stalled') yield { type: event, ...job, error };
  if (values.has('dead')) yield { type: 'dead', ...job, error };
  else if (values.has('delayed')) yield { type: 'delayed', ...job, dueAt };
  else if (values.has('jobs') || values.has('grouped') || (event !== undefined && event !== 'removed'))
    yield { type: 'waiting', ...job };
  if (values.has('claims') && values.has('attempts'))
    yield { type: 'active', ...job, attempt: Number(values.get('attempts')) };
  if (stored.outcome !== undefined) yield { type: stored.outcome, ...job };
  else if (values.has('results')) yield { type: 'completed', ...job, result: resultIn(stored) };
}
