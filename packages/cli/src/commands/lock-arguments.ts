/** Tells the options of `raft lock` from those of the command that it runs. */
import { invalidArgument } from '@raft/core/internal';
import type { Command, Option } from 'commander';
import type { Terminal } from '../output/terminal.js';

/** Many programs have these too, and they do nothing for a lock. So `apt-get install -y` must not lose its flag to `raft`. */
const ofOtherPrograms = /^(-[yoVh]|--(yes|output|version|namespace)(=|$))/;

const isFlag = (word: string): boolean => /^-\D/.test(word);

/**
 * Returns the arguments for the parser. Without `--` before the command, its words are all its own if none is an option of `raft`.
 * Options of `raft` at the end are read as such, with a warning. Any other mixture throws: a guess would either run the command
 * with other arguments, or ignore a `--dry-run`.
 */
export function withCommandApart(args: readonly string[], program: Command, io: Terminal): readonly string[] {
  const options = [...program.options, ...program.commands.find((one) => one.name() === 'lock')!.options];
  const { operands, flags } = positionsIn(args, options);
  const [first = 0, , start] = operands;
  if (args[first] !== 'lock' || start === undefined) return args;
  const isOurs = (word: string): boolean =>
    ['--', '--help', '-h'].includes(word) ||
    // After the command, `--dir` has always been the command's own.
    options.some(({ long, short }) => (long !== '--dir' && long === word.split('=')[0]) || short === word.slice(0, 2));
  const end = args.findIndex((word, at) => at > start && isOurs(word));
  if (end < 0) return args.toSpliced(start, 0, '--');

  const command = args[start]!;
  const unclear = args[end]!;
  const next = `Put the options of raft first, and then -- before the command: raft lock [options] NAME -- ${command} …`;
  const late = flags.filter((at) => at > start).map((at) => args[at]!);
  const isForCommand = late.length > 0 && late.every((word) => ofOtherPrograms.test(word));
  if (isForCommand || operands.at(-1)! > end || !late.every(isOurs)) {
    throw invalidArgument(`nothing was run: ${unclear} may be for raft or for ${command}. ${next}`);
  }
  const taken = late.map((word) => word.split('=')[0]).join(' ') || unclear;
  io.noteLine(`warning: raft takes ${taken} for itself, and not for ${command}. ${next}`);
  return args;
}

/** Where the operands and the flags are, up to `--`. The value of an option is neither. */
function positionsIn(args: readonly string[], options: readonly Option[]): Record<'operands' | 'flags', number[]> {
  const operands: number[] = [];
  const flags: number[] = [];
  for (let at = 0; at < args.length && args[at] !== '--'; at++) {
    const word = args[at]!;
    (isFlag(word) ? flags : operands).push(at);
    if (isFlag(word) && takesValue(word, options)) at++;
  }
  return { operands, flags };
}

function takesValue(word: string, options: readonly Option[]): boolean {
  if (word.startsWith('--')) return options.some(({ long, required }) => required && long === word);
  // In a group of short options, the first that has a value takes the rest of the word, or else the next word.
  const at = [...word].findIndex((letter) => options.some(({ short, required }) => required && short === `-${letter}`));
  return at === word.length - 1;
}
