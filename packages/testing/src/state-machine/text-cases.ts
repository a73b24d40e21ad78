import { RaftError, type StateMachine } from '@raft/core';
import { difference } from './answers.js';
import { restore } from './restore.js';
import type { Cases, Samples } from './samples.js';
import { chunkEndAdvice } from './snapshot-cases.js';
import { digestOf, outcome, resultOf } from './steps.js';

/** Endings for the strings of commands. Both have six bytes, and the second differs only in its line separator. */
const severalBytes = '日€';
const withSeparator = '\u2028€';

const maxFields = 16;
const commandsPerField = 40;
/** Array items from this position on count as one field. The items before it may be those of a tuple. */
const firstListItem = 3;

const separatorAdvice =
  'restore() breaks at the character U+2028, which JSON.stringify does not escape. readline splits lines there: split at "\\n" yourself';

type Change = (text: string, field: string) => string;

/** A copy of plain data, with `change` applied to each string. `field` is the string's path. */
function mapStrings<T>(value: T, change: Change, field = ''): T {
  if (typeof value === 'string') return change(value, field) as T;
  if (Array.isArray(value)) {
    return value.map((item, i) => mapStrings(item, change, `${field}[${Math.min(i, firstListItem)}]`)) as T;
  }
  if (Object.prototype.toString.call(value) !== '[object Object]') return value;
  const entries = Object.entries(value as object);
  return Object.fromEntries(entries.map(([key, item]) => [key, mapStrings(item, change, `${field}.${key}`)])) as T;
}

/** Cuts `bytes` inside the first character of each `ending`. */
function cutInside(bytes: Buffer, ending: string): Buffer[] {
  const chunks: Buffer[] = [];
  let from = 0;
  for (let at = bytes.indexOf(ending); at !== -1; at = bytes.indexOf(ending, from)) {
    chunks.push(bytes.subarray(from, at + 1));
    from = at + 1;
  }
  return [...chunks, bytes.subarray(from)];
}

/** A state whose commands had `ending` after each string in one field, and its snapshot. */
class TextState<C, R, Q, A> {
  /** The field's strings, without the ending. Queries for them get the ending too. */
  private readonly texts = new Set<string>();
  private bytes: Buffer = Buffer.alloc(0);
  private expected = '';

  private constructor(
    private readonly samples: Samples<C, R, Q, A>,
    private readonly ending: string,
  ) {}

  /** Undefined if the state machine cannot take such strings, as in the field that has a command's type. */
  static async of<C, R, Q, A>(
    samples: Samples<C, R, Q, A>,
    field: string,
    ending: string,
  ): Promise<TextState<C, R, Q, A> | undefined> {
    const state = new TextState(samples, ending);
    return state.build(field).then(
      () => state,
      () => undefined,
    );
  }

  /** What goes wrong in a restore from one chunk, or from chunks that end inside a character; undefined if nothing. */
  async problem(chunks: 'one' | 'cut'): Promise<string | undefined> {
    const copy = this.samples.subject.create();
    const parts = chunks === 'one' ? [this.bytes] : cutInside(this.bytes, this.ending);
    try {
      await restore(copy, parts, this.samples.context(copy));
    } catch (error) {
      return RaftError.from(error).message;
    }
    const actual = await this.observe(copy);
    return actual === this.expected ? undefined : difference(this.expected, actual);
  }

  private async build(field: string): Promise<void> {
    const { samples } = this;
    const { codec, subject } = samples;
    const extend: Change = (text, at) => {
      if (at !== field) return text;
      this.texts.add(text);
      return text + this.ending;
    };
    const machine = subject.create();
    for (const [i, sample] of samples.commands(19).slice(0, commandsPerField).entries()) {
      const command = codec.decode(codec.encode(mapStrings(sample, extend)));
      if (isValid(machine, command)) await outcome(machine, command, i + 1);
    }
    this.expected = await this.observe(machine);
    this.bytes = await samples.snapshot(machine);
  }

  private async observe(machine: StateMachine<C, R, Q, A>): Promise<string> {
    const { queries } = this.samples.subject;
    const extended = queries.map((query) =>
      mapStrings(query, (text) => (this.texts.has(text) ? text + this.ending : text)),
    );
    const lines: string[] = [];
    for (const query of [...queries, ...extended]) {
      lines.push(await resultOf(() => machine.query(query)).catch(() => 'fails'));
    }
    return [...lines, `the digest ${digestOf(machine)}`].join('\n');
  }
}

/** Whether a node would let the command into its log. */
function isValid<C>(machine: Pick<StateMachine<C>, 'validate'>, command: C): boolean {
  try {
    return typeof machine.validate !== 'function' || machine.validate(command) !== false;
  } catch {
    return false;
  }
}

/**
 * Tries characters that sample commands seldom have, in one field at a time. A failure counts only if the same strings
 * are restored correctly without the suspected cause: a field may well be meant for ASCII, or for a fixed length.
 */
export function textCases<C, R, Q, A>(samples: Samples<C, R, Q, A>): Cases {
  return {
    'restores strings with characters of several bytes, and with U+2028': async () => {
      const fields = new Set<string>();
      for (const command of samples.commands(19).slice(0, commandsPerField)) {
        mapStrings(command, (text, field) => {
          fields.add(field);
          return text;
        });
      }
      for (const field of [...fields].slice(0, maxFields)) {
        const separated = await TextState.of(samples, field, withSeparator);
        const problem = await separated?.problem('cut');
        if (problem === undefined) continue;
        const plain = await TextState.of(samples, field, severalBytes);
        if (plain === undefined || (await plain.problem('one')) !== undefined) continue;
        const atChunkEnd = await plain.problem('cut');
        const advice = atChunkEnd === undefined ? separatorAdvice : chunkEndAdvice;
        throw new Error(`${advice}. With such a character in command${field}: ${atChunkEnd ?? problem}`);
      }
    },
  };
}
