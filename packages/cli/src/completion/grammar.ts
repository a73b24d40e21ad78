import type { Argument, Command, Option } from 'commander';

/** What completes a value: paths, a list of words, or nothing. */
export type Values = 'file' | 'directory' | readonly string[];

/** What may follow a command. */
export interface Level {
  /** `raft member add`. */
  readonly path: string;
  readonly commands: readonly string[];
  /** Its own options, and those of its parents. */
  readonly options: readonly { readonly flags: readonly string[]; readonly values: Values | null }[];
  /** Completions of its first argument. */
  readonly argument: Values;
}

function valuesOf(placeholder: string, { argChoices }: Option | Argument): Values {
  if (argChoices !== undefined) return argChoices;
  if (placeholder === 'file') return 'file';
  return placeholder === 'folder' || placeholder === 'dir' ? 'directory' : [];
}

/** Every command, parents first. */
export function levelsOf(command: Command, path = 'raft', inherited: readonly Option[] = []): Level[] {
  const all = [...command.options, ...inherited];
  const options = all.map((option) => ({
    flags: [option.short, option.long].filter((flag) => flag !== undefined),
    values: option.required ? valuesOf(/<(.*)>/.exec(option.flags)?.[1] ?? '', option) : null,
  }));
  const [first] = command.registeredArguments;
  const level = {
    path,
    commands: command.commands.map((one) => one.name()),
    options: [...options, { flags: ['-h', '--help'], values: null }],
    argument: first === undefined ? [] : valuesOf(first.name(), first),
  };
  return [level, ...command.commands.flatMap((one) => levelsOf(one, `${path} ${one.name()}`, all))];
}
