import type { ApplyOptions, ApplyResult, SessionCommand } from '../api/types.js';
import type { ReceivedCommand } from './log-form.js';

/**
 * Commands of one client that share their options, and have consecutive sequence numbers. Each has its own entry and
 * outcome, but no promise.
 */
export interface CommandBatch {
  readonly count: number;
  /** `session.sequence` is that of the first command. */
  readonly options: ApplyOptions & { readonly session: Required<SessionCommand> };
  /** Returns the command at position `i` of the batch. If this throws, only that command is rejected. */
  commandAt(i: number): ReceivedCommand;
  /**
   * One of these is called for each command, never from within `applyFrame`, and must not throw. `json` is the text of the
   * result's value, if the session has it.
   */
  resolve(i: number, result: ApplyResult<unknown> & { readonly json?: string | undefined }): void;
  reject(i: number, error: unknown): void;
}

/**
 * Applies a batch through one `target.apply` call per command. This is for targets that must see every command, such as
 * a subclass that overrides `apply`.
 */
export function applyOneByOne(
  target: { apply(command: never, options: ApplyOptions): Promise<ApplyResult<unknown>> },
  batch: CommandBatch,
): void {
  const { options } = batch;
  const apply = async (i: number): Promise<ApplyResult<unknown>> => {
    const session = { ...options.session, sequence: options.session.sequence + i };
    return target.apply(batch.commandAt(i).command as never, { ...options, session });
  };
  for (let i = 0; i < batch.count; i++) {
    apply(i).then(
      (result) => batch.resolve(i, result),
      (error: unknown) => batch.reject(i, error),
    );
  }
}
