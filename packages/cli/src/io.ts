/** Where a command reads and writes: the terminal, a pipe, or a test. */
export interface Io {
  /** Standard output: data. */
  readonly out: (text: string) => void;
  /** Standard output, for exact bytes. Resolves when more may be written, and rejects if the write has failed. Default: `out`, which can take only UTF-8. */
  readonly outBytes?: (bytes: Uint8Array) => Promise<void>;
  /** Opens standard input, for the commands that are told to read it. Default: there is none. */
  readonly input?: () => AsyncIterable<Uint8Array>;
  /** Whether standard input is a pipe or a file, and not a terminal or the null device. */
  readonly isInputRedirected?: () => boolean;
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
