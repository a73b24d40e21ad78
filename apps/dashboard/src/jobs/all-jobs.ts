/** The map's own bulk steps take whatever jobs are there. So the page names each job, by the keys of `queue/layout.ts`. */
import { isRecordName } from '@raft/kv/internal';
import type { Change } from '../changes.js';
import type { Entry } from '../data/map.js';
import { absent, type Bulk, eachUnchanged, notWrittenSince, partsUnder } from '../data/unchanged.js';
import { counted, number } from '../format.js';
import { keysOf, nameOf, prefixOf, type QueueRef, type State, stepOf } from './requests.js';

/** The jobs of a state, as the page has counted them. */
export interface ShownJobs {
  readonly queue: QueueRef;
  readonly state: State;
  readonly count: number;
  /** The log index of the count. */
  readonly shownAt: number;
}

const idOf = (key: string): string => key.slice(key.lastIndexOf('/') + 1);

/** The keys that hold the values of the jobs in a state. */
async function* partsOf(prefix: string, state: State, newestFirst: boolean): AsyncGenerator<readonly Entry[]> {
  const partsIn = (folder: string): AsyncGenerator<readonly Entry[]> => partsUnder(`${prefix}${folder}/`, newestFirst);
  if (state === 'dead' || state === 'delayed') return yield* partsIn(state);
  if (state === 'completed') {
    for await (const part of partsIn('results')) yield part.filter(({ key }) => isRecordName(idOf(key)));
    return;
  }
  const claims = (await Array.fromAsync(partsIn('claims'))).flat();
  const active = new Set(claims.map(({ key }) => idOf(key)));
  const isInState = ({ key }: Entry): boolean => active.has(idOf(key)) === (state === 'active');
  for (const folder of ['jobs', 'grouped']) {
    for await (const part of partsIn(folder)) yield part.filter(isInState);
  }
}

function actOnShown({ queue, state, shownAt }: ShownJobs, action: 'retry' | 'remove'): Promise<Bulk<{ ok?: boolean }>> {
  const prefix = prefixOf(queue);
  // A job goes between waiting and active without a write of its value. The end of a run writes `meta`.
  const stillInState = (id: string): object[] => {
    const claim = `${prefix}claims/${id}`;
    if (state === 'waiting') return [...absent(claim), ...notWrittenSince(shownAt, `${prefix}meta/${id}`)];
    return state === 'active'
      ? [{ key: claim, exists: true }, ...notWrittenSince(shownAt, `${prefix}attempts/${id}`)]
      : [];
  };
  // Workers and retention take the oldest jobs, so a removal that began there would lose the race for each one.
  // A retry keeps the order of the jobs.
  return eachUnchanged(shownAt, partsOf(prefix, state, action === 'remove'), (key) => ({
    if: stillInState(idOf(key)),
    then: [state === 'completed' ? { type: 'delete', key } : stepOf(queue, { action, id: idOf(key) })],
  }));
}

export function retryAll(shown: ShownJobs): Change {
  const { queue, count } = shown;
  return {
    label: 'Retry all',
    subject: 'dead jobs',
    writes: keysOf(queue),
    warning: `All dead jobs of ${nameOf(queue)}, now ${number(count)}, run again with all their attempts.`,
    async run() {
      const { results, rest } = await actOnShown(shown, 'retry');
      const retried = results.filter(({ ok }) => ok).length;
      const twins = retried < results.length ? ' A job whose deduplication key is in use stays dead.' : '';
      return `${counted(retried, 'job')} will be retried.${twins}${rest}`;
    },
  };
}

export function removeAll(shown: ShownJobs): Change {
  const { queue, state, count } = shown;
  return {
    label: 'Remove all',
    subject: `${state} jobs`,
    writes: keysOf(queue),
    warning: `All ${state} jobs of ${nameOf(queue)}, now ${number(count)}, are deleted for good. A job that comes meanwhile stays.`,
    async run() {
      const { results, rest } = await actOnShown(shown, 'remove');
      return `Removed ${counted(results.filter(({ ok }) => ok !== false).length, 'job')}.${rest}`;
    },
  };
}
