/** Where a command reads and writes: the terminal, a pipe, or a test. */
export interface Io {
  /** Standard output: data. */
  readonly out: (text: string) => void;
  /** Standard error: diagnostics. */
  readonly note: (text: string) => void;
  /** Shows a progress line, on a terminal only. Each call replaces the line; an empty one removes it. */
  readonly progress: (line: string) => void;
  /** Whether standard output is a terminal, which enables colours unless `NO_COLOR` is set. */
  readonly isTerminal: boolean;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Prompts for a line of input. Rejects if there is no terminal. */
  readonly ask: (question: string) => Promise<string>;
  /** Aborts on Ctrl-C. */
  readonly signal: AbortSignal;
}
