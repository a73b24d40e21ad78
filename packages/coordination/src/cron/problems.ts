import { RaftError } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import { iso } from './stored.js';
import type { CronRun } from './types.js';

export function inFuture(claimed: number, prefix: string): RaftError {
  const what = `ticks are claimed up to ${iso(claimed)}, which is in the future here, so this instance runs none until then`;
  return invalidArgument(
    `${what}. Correct the instances' clocks; to start the schedule again from now, delete ${prefix}tick`,
  );
}

export function overrun(instance: string | undefined, startedAt: string | undefined, tick: number): RaftError {
  const what = `the run that began at ${startedAt} on ${instance} has not ended, and holds up the tick of ${iso(tick)}`;
  return new RaftError('RAFT_TIMEOUT', `${what}. If it hangs, restart that instance, and give the job a timeoutMs`);
}

const runAgain = 'The tick is not repeated: if its work is unfinished, call runNow() or use raft cron run';

/** `cause` is the reason of the run's signal. */
export function brokenOff(tick: string, cause: unknown): RaftError {
  const { code } = RaftError.from(cause);
  return new RaftError(code, `the run for the tick of ${tick} was broken off. ${runAgain}`, { cause });
}

export function interrupted({ tick, instance }: CronRun): RaftError {
  const what = `the run for the tick of ${tick} has no outcome, because ${instance} ended or was cut off`;
  return new RaftError('RAFT_LEASE_EXPIRED', `${what}. ${runAgain}`, { indeterminate: true });
}
