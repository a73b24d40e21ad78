import { isUtf8 } from 'node:buffer';
import { invalidArgument } from '@raft/base/helpers';
import type { Io } from '../io.js';

/** Control characters, and those that reorder text or break a line. */
const controls = /[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu;

const escapeOf = (one: string): string => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Escapes every control character as `\uXXXX`, which also keeps the value of a JSON or double-quoted YAML string. */
export const printable = (text: string): string => text.replace(controls, escapeOf);

/** The same, but keeps line feeds and tabs. */
export const printableLines = (text: string): string =>
  text.replace(controls, (one) => (one === '\n' || one === '\t' ? one : escapeOf(one)));

/** An `Io` that escapes control characters, because ids, keys and errors come from other people. */
export interface Terminal extends Required<Io> {
  /** Writes one line to standard error, even if the text contains line feeds. */
  readonly noteLine: (text: string) => void;
  /** Writes to standard output without escaping: for the CLI's own colours, around text that is already printable. */
  readonly styled: (text: string) => void;
}

export function terminalOf(io: Io): Terminal {
  return {
    out: (text) => io.out(printableLines(text)),
    async outBytes(bytes) {
      if (io.outBytes !== undefined) return io.outBytes(bytes);
      if (!isUtf8(bytes)) throw invalidArgument('the output is not text: give `run` an `outBytes`');
      io.out(Buffer.from(bytes).toString());
    },
    input() {
      if (io.input !== undefined) return io.input();
      throw invalidArgument('there is no standard input: give `run` an `input`, or name a file');
    },
    isInputRedirected: () => io.isInputRedirected?.() ?? io.input !== undefined,
    note: (text) => io.note(printableLines(text)),
    noteLine: (text) => io.note(`${printable(text)}\n`),
    styled: (text) => io.out(text),
    progress: (line) => io.progress(printable(line)),
    ask: (question) => io.ask(printable(question)),
    isTerminal: io.isTerminal,
    env: io.env,
    signal: io.signal,
  };
}
