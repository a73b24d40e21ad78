import { RaftError } from '@raft/core';
import type { Command } from 'commander';
import { ExitCode } from '../exit-codes.js';
import type { Shell } from '../shell.js';

/** Every command with the words that may follow it: `member` → `add remove …`. */
function words(command: Command, path = ''): Map<string, string[]> {
  const options = command.options.flatMap(({ long }) => long ?? []);
  const found = new Map([[path, [...command.commands.map((one) => one.name()), ...options]]]);
  for (const one of command.commands) {
    for (const [key, value] of words(one, `${path} ${one.name()}`.trim())) found.set(key, value);
  }
  return found;
}

function bash(all: Map<string, string[]>): string {
  const cases = [...all].map(
    ([path, next]) => `    "${path}") COMPREPLY=($(compgen -W "${next.join(' ')}" -- "$word"));;`,
  );
  return `_raft() {
  local word="\${COMP_WORDS[COMP_CWORD]}" path="" part
  for part in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do [[ $part == -* ]] || path="\${path:+$path }$part"; done
  case "$path" in
${cases.join('\n')}
  esac
}
complete -F _raft raft
`;
}

function fish(all: Map<string, string[]>): string {
  const lines = [...all].flatMap(([path, next]) => {
    const seen = path === '' ? '__fish_use_subcommand' : `__fish_seen_subcommand_from ${path.split(' ').at(-1)}`;
    return next.map((word) => {
      const what = word.startsWith('--') ? `-l ${word.slice(2)}` : `-a ${word}`;
      return `complete -c raft -f -n '${seen}' ${what}`;
    });
  });
  return `${lines.join('\n')}\n`;
}

/** Completion for the shells. */
export function addCompletionCommand(program: Command, { io, act }: Shell): void {
  program
    .command('completion')
    .argument('<shell>', 'bash, zsh or fish')
    .description('print a shell completion script')
    .action(
      act((shell: string) => {
        const all = words(program);
        if (shell === 'bash') io.out(bash(all));
        else if (shell === 'zsh') io.out(`autoload -U +X bashcompinit && bashcompinit\n${bash(all)}`);
        else if (shell === 'fish') io.out(fish(all));
        else throw new RaftError('RAFT_VALIDATION', `'${shell}' is not known; choose bash, zsh or fish`);
        return ExitCode.healthy;
      }),
    );
}
