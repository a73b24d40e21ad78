import { invalidArgument } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
import { type ExitCode, exitCodeOf } from './exit-codes.js';
import type { Invocation } from './invocation.js';

/**
 * Runs `poll` once, or every so many seconds until Ctrl-C. In that case a failure is printed, and polling continues.
 */
export async function repeated(
  { io }: Invocation,
  every: string | true | undefined,
  poll: () => Promise<ExitCode>,
): Promise<ExitCode> {
  if (every === undefined) return poll();
  const seconds = every === true ? 2 : Number(every);
  if (!(seconds > 0)) throw invalidArgument(`--watch '${every}' must be a number of seconds`);
  let code: ExitCode;
  do {
    if (io.isTerminal) io.styled('\u001b[H\u001b[2J');
    code = await poll().catch((error: unknown) => {
      io.noteLine(RaftError.from(error).message);
      return exitCodeOf(error);
    });
    if (io.signal.aborted) break;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(done, seconds * 1_000);
      function done(): void {
        clearTimeout(timer);
        resolve();
      }
      io.signal.addEventListener('abort', done, { once: true });
    });
  } while (!io.signal.aborted);
  return code;
}
