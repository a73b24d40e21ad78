import type { Fields } from '../../checks/fields.js';
import { since } from '../../versions.js';
import { optionsVersionOf } from './job-options.js';

export const isJobId = (id: unknown): id is string => typeof id === 'string' && /^\d{16}$/.test(id);

const version4Actions: readonly unknown[] = ['cancel', 'excuse', 'progress', 'retain', 'schedule', 'unschedule'];
const requeueActions: readonly unknown[] = ['fail', 'nack', 'release'];

/** The application version that a step or condition of a queue needs. The item may be malformed. */
export function queueVersionOf(item: object): 3 | 4 | 5 | 6 {
  const step = item as Fields;
  // The type of the result is frozen, hence the casts. Its callers only compare it with a version.
  if (step.type === 'push') return pushVersionOf(step) as 3 | 4 | 5;
  if (step.action === 'schedule') return Math.max(since.jobControls, optionsVersionOf(Object(step.job))) as 4;
  if (step.isContended === true && requeueActions.includes(step.action)) return since.contendedJobs as 6;
  if (step.type === 'queue' && step.isCrash === true && (step.action === 'release' || step.action === 'excuse')) {
    return since.crashReports;
  }
  return step.type === 'queue' && isAboutSuspects(step) ? since.suspects : earlierVersionOf(step);
}

export function pushVersionOf(step: Fields): number {
  // Released logs also count the `action` of a malformed push.
  const ofAction = version4Actions.includes(step.action) ? since.jobControls : since.queues;
  return Math.max(optionsVersionOf(step), ofAction, step.isIndependent === true ? since.independentPushes : 0);
}

const earlierVersionOf = (step: Fields): 3 | 4 =>
  isNew(step) || version4Actions.includes(step.action) ? since.jobControls : since.queues;

function isAboutSuspects({ action, stalled, isEarly }: Fields): boolean {
  if (action === 'claim') return stalled === 'pass' || stalled === 'one';
  return (action === 'release' || action === 'excuse') && isEarly === true;
}

function isNew(step: Fields): boolean {
  if (step.action === 'retry' || step.action === 'remove') return !isJobId(step.id);
  return step.state === 'completed' || (step.idleMs ?? step.stalled ?? step.isFinal ?? step.after) !== undefined;
}
