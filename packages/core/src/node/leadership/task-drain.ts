import { type CallOptions, TimeoutError } from '@raft/base';
import type { ContextWith } from '../shared/shared-parts.js';
import type { LeadershipTasks } from './tasks.js';

export interface TaskDrainParts extends ContextWith<'conditions'> {
  readonly tasks: LeadershipTasks;
}

/**
 * Ends the leader tasks before this node gives up leadership voluntarily. It stays the leader while they finish, so no
 * successor's task can begin, and their last commands are still accepted.
 */
export class TaskDrain {
  constructor(private readonly parts: TaskDrainParts) {}

  /** Aborts the tasks for good, and waits up to `timeoutMs` for them. */
  async beforeStop(timeoutMs: number): Promise<void> {
    const { tasks } = this.parts;
    tasks.pause();
    if (!tasks.isIdle) await this.wait(() => tasks.isIdle, timeoutMs);
  }

  /**
   * Aborts the tasks, waits for them, and then calls `resign` with the remaining time. The wait ends early enough to
   * leave time for an election. The tasks start again if this node is still the leader afterwards.
   */
  async before<T>(
    resign: (timeoutMs: number, options: CallOptions) => Promise<T>,
    timeoutMs: number,
    { signal }: CallOptions = {},
  ): Promise<T> {
    const { tasks, replica, clock, options } = this.parts;
    signal?.throwIfAborted();
    const { leadership } = replica;
    const deadline = clock.now() + timeoutMs;
    const resume = tasks.pause();
    // If pausing the tasks has aborted the caller's signal, the caller is itself a leader task. Its request must
    // continue, so the signal is ignored.
    const call = signal === undefined || signal.aborted ? {} : { signal };
    try {
      const waitMs = Math.max(timeoutMs / 2, timeoutMs - options.electionTimeoutMaxMs);
      if (!tasks.isIdle) await this.wait(() => tasks.isIdle || replica.leadership !== leadership, waitMs, call);
      return await resign(Math.max(1, deadline - clock.now()), call);
    } finally {
      resume();
    }
  }

  /**
   * Waits until `isDone` holds. After `timeoutMs` it logs a warning and resolves anyway, so that a task that ignores
   * its abort signal cannot block a change of leader.
   */
  private async wait(isDone: () => boolean, timeoutMs: number, call?: CallOptions): Promise<void> {
    const { conditions, logger } = this.parts;
    const late = new TimeoutError('a leader task has not finished in time after its signal aborted');
    try {
      await conditions.until(isDone, () => late, timeoutMs, call);
    } catch (error) {
      if (error !== late) throw error;
      logger.warn({ timeoutMs }, `${late.message}; it may overlap with the task of the next leader`);
    }
  }
}
