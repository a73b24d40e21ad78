import { type Shown, useReads } from '../data/map.js';
import { completedOf, type Job, type QueueRef, type State } from './requests.js';

interface JobPage {
  readonly jobs: readonly Job[];
  readonly next: string | null;
}

const pageSize = 25;

/** One page of the jobs in a state. Dead and completed ones are listed newest first. */
export function useJobPage(queue: QueueRef, state: State, after: string | undefined): Shown<JobPage> {
  const query = { type: 'queue', read: 'jobs', ...queue, state, limit: pageSize, after };
  return useReads(async (read) => {
    if (state !== 'dead' && state !== 'completed') return read<JobPage>(query);
    const page = await read<JobPage>({ ...query, read: 'newest' });
    return state === 'dead' ? page : { ...page, jobs: page.jobs.map(completedOf) };
  }, JSON.stringify(query));
}
