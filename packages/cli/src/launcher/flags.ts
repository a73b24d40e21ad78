/** The flags that `raft dev` and `npm start` share. */
import { Command, InvalidArgumentError } from 'commander';
import { type LaunchOptions, limits } from './launch.js';

export interface LaunchFlags extends Omit<LaunchOptions, 'base'> {
  readonly port?: number;
}

interface FlagHelp {
  /** Which ports follow from BASE, and its default. */
  readonly port: string;
  /** The default of `--data`. */
  readonly data: string;
}

export function upTo(max: number): (text: string) => number {
  return (text) => {
    if (/^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= max) return Number(text);
    throw new InvalidArgumentError(`It must be a whole number from 1 to ${max}.`);
  };
}

function folder(text: string): string {
  // An unset shell variable, or a forgotten value that would swallow the next flag.
  if (text === '' || text.startsWith('-')) throw new InvalidArgumentError('It must be the path of a folder.');
  return text;
}

export function withLaunchFlags(command: Command, help: FlagHelp): Command {
  return command
    .option('--nodes <count>', `1 to ${limits.nodes} (default: 3)`, upTo(limits.nodes))
    .option('--port <base>', help.port, upTo(limits.base))
    .option('--data <dir>', `keep the data here between runs (default: ${help.data})`, folder)
    .option('--fresh', 'delete the data in --data first', false)
    .option('--check', 'start, write through one node, read through another, and stop', false);
}

/** Reads the arguments of this process. After `--help` or a wrong argument, it prints a message and exits. */
export function parseLaunchFlags(name: string, help: FlagHelp): LaunchFlags {
  return withLaunchFlags(new Command(name), help).showHelpAfterError().parse().opts();
}
