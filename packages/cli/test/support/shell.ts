import { type ExitCode, type Io, run } from '../../src/index.js';

export interface Finished {
  readonly code: ExitCode;
  readonly out: string;
  readonly notes: string;
}

/** Runs a command line in this process, and keeps what it prints. */
export async function raft(
  args: readonly string[],
  env: Io['env'] = {},
  answers: readonly string[] = [],
  signal = new AbortController().signal,
  more: Partial<Io> = {},
): Promise<Finished> {
  const left = [...answers];
  let out = '';
  let notes = '';
  const io: Io = {
    out: (text) => {
      out += text;
    },
    note: (text) => {
      notes += text;
    },
    progress: () => {},
    isTerminal: false,
    env,
    ask: async () => {
      const answer = left.shift();
      if (answer === undefined) throw new Error('stdin is not a terminal');
      return answer;
    },
    signal,
    ...more,
  };
  return { code: await run(args, io), out, notes };
}
