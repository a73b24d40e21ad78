/** Turns changes of a queue's keys into its events. The console runs this in the browser. */
import type { KvEvent } from '@raft/kv';
import type { JobMeta } from '@raft/kv/internal';
import type { StoredOutcome } from './results.js';
import type { QueueEvent } from './types.js';

type ResultReader = (stored: StoredOutcome) => unknown;

/** The values that one log entry has written for one job, by their directory. */
interface Written {
  readonly sequence: string;
  readonly revision: number;
  readonly values: Map<string, unknown>;
}

export function queueEventsIn(
  changes: readonly KvEvent<unknown>[],
  prefix: string,
  resultIn: ResultReader,
): QueueEvent[] {
  return [...byJob(changes, prefix)].flatMap((written) => [...eventsIn(written, resultIn)]);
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

function* eventsIn({ sequence, revision, values }: Written, resultIn: ResultReader): Generator<QueueEvent> {
  const meta: JobMeta = Object(values.get('meta'));
  const stored: StoredOutcome = Object(values.get('results'));
  const claim = Object(values.get('claims'));
  const progress = Object(values.get('progress'));
  const job = { id: meta.id ?? stored.id ?? claim.id ?? progress.id ?? sequence, revision };
  const { event, error = '', dueAt = 0 } = meta;
  if (values.has('progress')) yield { type: 'progress', ...job, progress: progress.value };
  if (event === 'failed' || event === 'stalled') yield { type: event, ...job, error };
  if (values.has('dead')) yield { type: 'dead', ...job, error };
  else if (values.has('delayed')) yield { type: 'delayed', ...job, dueAt };
  else if (values.has('jobs') || values.has('grouped') || (event !== undefined && event !== 'removed')) {
    yield { type: 'waiting', ...job };
  }
  if (values.has('claims') && values.has('attempts')) {
    yield { type: 'active', ...job, attempt: Number(values.get('attempts')) };
  }
  if (stored.outcome === 'removed' || stored.outcome === 'cancelled') yield { type: stored.outcome, ...job };
  else if (values.has('results')) yield { type: 'completed', ...job, result: resultIn(stored) };
}
