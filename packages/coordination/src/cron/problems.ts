import { RaftError } from '@raft/core';
import { invalidArgument } from '@raft/core/internal';
import { iso } from './stored.js';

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
