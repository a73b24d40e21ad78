import type { ExitCode } from './exit-codes.js';
import type { Terminal } from './output/terminal.js';

/** The dependencies of command definitions. */
export interface Shell {
  readonly io: Terminal;
  /** Wraps a function that returns an exit code as a commander action. */
  readonly act: <A extends unknown[]>(
    work: (...args: A) => ExitCode | Promise<ExitCode>,
  ) => (...args: A) => Promise<void>;
}
