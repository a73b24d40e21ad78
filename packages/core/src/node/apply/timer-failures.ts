import { type TimerFailure, wholeMachine } from '@raft/base/internal';
import type { NodeOptions } from '../context/context.js';
import { LineLimit } from './line-limit.js';

/** Counts the timers of definitions whose commands were rejected, and logs them at a limited rate: they have no caller. */
export class TimerFailures {
  /** Since the start, without the replay. */
  total = 0;
  readonly #limit: LineLimit;

  constructor(
    private readonly options: Pick<NodeOptions, 'clock' | 'logger' | 'code' | 'hooks'>,
    log: { readonly replayedTo: number },
  ) {
    this.#limit = new LineLimit(options.clock);
    options.hooks.onTimerFailure?.((failure) => {
      if (failure.index > log.replayedTo) this.#add(failure);
    });
  }

  #add({ part = wholeMachine, command, key, index, error, retryInMs }: TimerFailure): void {
    const { logger, code } = this.options;
    this.total++;
    const what = `the command '${command}' of a timer of ${code.describe(part)} was rejected: ${error.message}`;
    const next =
      retryInMs === undefined
        ? 'The timer has ended, and has changed nothing. Correct the cause, and send the command yourself'
        : `The timer runs again in ${retryInMs} ms`;
    this.#limit.run((isLast) => {
      const omitted = isLast ? '. Further failures are only counted for a few seconds' : '';
      logger.error({ command, key, index, err: error.cause ?? error }, `${what}. ${next}${omitted}`);
    });
  }
}
