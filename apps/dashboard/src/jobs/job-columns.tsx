import { errorLine } from '@raft/kv/internal';
import type { ComponentChildren } from 'preact';
import { preview } from '../data/map.js';
import { time, unknown } from '../format.js';
import { attemptsOf } from './job.js';
import type { Job, State } from './requests.js';

const timeOf = (at: number | undefined): string => (at === undefined ? unknown : time(at));

export const cells = {
  Value: (job) => <code class="clip">{job.value === undefined ? 'not kept' : preview(job)}</code>,
  Attempts: attemptsOf,
  Priority: ({ priority }) => priority,
  Pushed: ({ pushedAt }) => timeOf(pushedAt),
  Due: ({ dueAt }) => timeOf(dueAt),
  Failed: ({ failedAt }) => timeOf(failedAt),
  Finished: ({ finishedAt }) => timeOf(finishedAt),
  Worker: ({ worker, progress }) => (
    <>
      {worker ?? unknown}
      {progress !== undefined && <small>progress {preview({ value: progress }).slice(0, 40)}</small>}
    </>
  ),
  Result: ({ result }) => <span class="clip">{result?.slice(0, 120) ?? unknown}</span>,
  'Last error': ({ error }) =>
    error === undefined ? unknown : <div class="wrap failure">{errorLine(error).slice(0, 200)}</div>,
} satisfies Record<string, (job: Job) => ComponentChildren>;

/** The most telling column of each state comes first. */
export const columnsOf: Readonly<Record<State, readonly (keyof typeof cells)[]>> = {
  waiting: ['Value', 'Attempts', 'Pushed', 'Priority', 'Last error'],
  delayed: ['Due', 'Value', 'Attempts', 'Pushed', 'Last error'],
  active: ['Value', 'Attempts', 'Pushed', 'Worker', 'Last error'],
  dead: ['Last error', 'Failed', 'Value', 'Attempts'],
  completed: ['Result', 'Finished', 'Value', 'Attempts'],
};
