/** Tells the options of `raft lock` from those of the command that it runs. */
import { invalidArgument } from '@raft/base/helpers';
import type { Command, Option } from 'commander';

const isFlag = (word: string): boolean => /^-\D/.test(word);

/**
 * Returns the arguments for the parser. Without `--` before the command, its words are all its own if none is an option of `raft`.
 * Otherwise it throws: a guess would either run the command
 * with other arguments, or ignore a `--dry-run`.
 */
export function withCommandApart(args: readonly string[], program: Command): readonly string[] {
  const lock = program.commands.find((one) => one.name() === 'lock');
  if (lock === undefined) return args;
  const options = [...program.options, ...lock.options];
  const [first = 0, , start] = operandsIn(args, options);
  if (args[first] !== 'lock' || start === undefined) return args;
  const isOurs = (word: string): boolean =>
    ['--', '--help', '-h'].includes(word) ||
    // After the command, `--dir` has always been the command's own.
    options.some(({ long, short }) => (long !== '--dir' && long === word.split('=')[0]) || short === word.slice(0, 2));
  const end = args.findIndex((word, at) => at > start && isOurs(word));
  if (end < 0) return args.toSpliced(start, 0, '--');

  const command = args[start]!;
  const next = `Put the options of raft first, and then -- before the command: raft lock [options] NAME -- ${command} …`;
  throw invalidArgument(`nothing was run: ${args[end]} may be for raft or for ${command}. ${next}`);
}

/** Where the operands are, up to `--`. The value of an option is none. */
function operandsIn(args: readonly string[], options: readonly Option[]): number[] {
  const operands: number[] = [];
  for (let at = 0; at < args.length && args[at] !== '--'; at++) {
    const word = args[at]!;
    if (!isFlag(word)) operands.push(at);
    else if (takesValue(word, options)) at++;
  }
  return operands;
}

function takesValue(word: string, options: readonly Option[]): boolean {
  if (word.startsWith('--')) return options.some(({ long, required }) => required && long === word);
  // In a group of short options, the first that has a value takes the rest of the word, or else the next word.
  const at = [...word].findIndex((letter) => options.some(({ short, required }) => required && short === `-${letter}`));
  return at === word.length - 1;
}
