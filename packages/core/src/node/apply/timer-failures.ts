import { type TimerFailure, wholeMachine } from '@raft/base/helpers';
import type { NodeOptions } from '../context/context.js';

/** A deploy or a full map can make thousands of timers fail at once. */
const lines = { max: 10, periodMs: 10_000 };

/** Counts the timers of definitions whose commands were rejected, and logs them at a limited rate: they have no caller. */
export class TimerFailures {
  /** Since the start, without the replay. */
  total = 0;
  #period = { endsAt: Number.NEGATIVE_INFINITY, failures: 0 };

  constructor(
    private readonly options: Pick<NodeOptions, 'clock' | 'logger' | 'code' | 'hooks'>,
    log: { readonly replayedTo: number },
  ) {
    options.hooks.onTimerFailure?.((failure) => {
      if (failure.index > log.replayedTo) this.#add(failure);
    });
  }

  #add({ part = wholeMachine, command, key, index, error, retryInMs }: TimerFailure): void {
    const { clock, logger, code } = this.options;
    this.total++;
    const now = clock.now();
    if (now >= this.#period.endsAt) this.#period = { endsAt: now + lines.periodMs, failures: 0 };
    if (++this.#period.failures > lines.max) return;
    const what = `the command '${command}' of a timer of ${code.describe(part)} was rejected: ${error.message}`;
    const next =
      retryInMs === undefined
        ? 'The timer has ended, and has changed nothing. Correct the cause, and send the command yourself'
        : `The timer runs again in ${retryInMs} ms`;
    const omitted = this.#period.failures === lines.max ? '. Further failures are only counted for a few seconds' : '';
    logger.error({ command, key, index, err: error.cause ?? error }, `${what}. ${next}${omitted}`);
  }
}
