import type { Level, Values } from './grammar.js';

/** A value as the scripts see it: `@file`, `@directory`, or the words. */
const spec = (values: Values): string => (typeof values === 'string' ? `@${values}` : values.join(' '));

const longFlags = ({ options }: Level): string => options.flatMap(({ flags }) => flags.slice(-1)).join(' ');

/** The options with a value. A flag gets the same offers in every command, also where it takes any text. */
function valueOptions(levels: readonly Level[]): [readonly string[], string][] {
  const all = levels.flatMap(({ options }) => options);
  const entries = all.flatMap(({ flags, values }) => (values === null ? [] : [[flags.join(), spec(values)] as const]));
  const withOffers = entries.filter(([, values]) => values !== '');
  return [...new Map([...entries, ...withOffers])].map(([flags, values]) => [flags.split(','), values]);
}

/**
 * For bash and zsh: `_raft_offers CURRENT WORD...` sets `offers` to the candidates after the given words, and `kind` to
 * the kind of path, if any.
 */
function offers(levels: readonly Level[]): string {
  const commands = levels.map((level) => {
    const variables = `commands='${level.commands.join(' ')}'; flags='${longFlags(level)}'; argument='${spec(level.argument)}'`;
    return `    '${level.path}') ${variables} ;;`;
  });
  const options = valueOptions(levels).map(([flags, values]) => `    ${flags.join('|')}) value='${values}' ;;`);
  return `_raft_command() {
  case $1 in
${commands.join('\n')}
  esac
}
_raft_option() {
  case $1 in
${options.join('\n')}
    *) return 1 ;;
  esac
}
_raft_offers() {
  local current=$1 at=raft word commands flags argument value pending=
  shift
  _raft_command "$at"
  for word in "$@"; do
    if [[ -n $pending ]]; then pending=
    elif [[ $word == -* ]]; then _raft_option "$word" && pending=1
    elif [[ " $commands " == *" $word "* ]]; then at="$at $word"; _raft_command "$at"
    else commands=; argument=
    fi
  done
  offers=$commands
  if [[ -n $pending ]]; then offers=; argument=$value
  elif [[ $current == -* ]]; then offers=$flags; argument=
  elif [[ -z $commands$argument ]]; then offers=$flags
  fi
  case $argument in
    @*) kind=$argument ;;
    ?*) offers="$offers $argument" ;;
  esac
}
`;
}

function bash(levels: readonly Level[]): string {
  return `${offers(levels)}_raft() {
  local current=\${COMP_WORDS[COMP_CWORD]} offers= kind= word before=() glued=
  # Bash splits words at : and =. Drop the pieces of HOST:PORT, and read --option=value as two words.
  for word in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    if [[ $word == : ]]; then glued=1
    elif [[ -n $glued ]]; then glued=
    elif [[ $word != = ]]; then before+=("$word")
    fi
  done
  COMPREPLY=()
  [[ -n $glued || $current == : ]] && return
  [[ $current == = ]] && current=
  _raft_offers "$current" "\${before[@]}"
  COMPREPLY=($(compgen -W "$offers" -- "$current"))
  [[ -n $kind ]] || return 0
  compopt -o filenames 2>/dev/null
  while IFS= read -r word; do COMPREPLY+=("$word"); done < <(compgen -A "\${kind#@}" -- "$current")
}
complete -F _raft raft
`;
}

function zsh(levels: readonly Level[]): string {
  return `#compdef raft
${offers(levels)}_raft() {
  local offers= kind= before=("\${(@)words[2,CURRENT-1]}")
  compset -P 1 '--*=' && before+=("\${IPREFIX%=}")
  _raft_offers "$PREFIX" "\${before[@]}"
  compadd -- \${=offers}
  case $kind in
    @file) _files ;;
    @directory) _files -/ ;;
  esac
}
(( $+functions[compdef] )) || { autoload -U compinit && compinit; }
compdef _raft raft
# As a file in fpath, this script is the first call.
if [[ $funcstack[1] == _raft ]]; then _raft; fi
`;
}

function fishValues(values: Values): string {
  if (values === 'file') return '-F';
  return `-f -a '${values === 'directory' ? '(__fish_complete_directories)' : values.join(' ')}'`;
}

function fish(levels: readonly Level[]): string {
  const lines = levels.flatMap(({ path, commands, options, argument }) => {
    const complete = `complete -c raft -n '__raft_at "${path}"'`;
    const flagLines = options.map(({ flags, values }) => {
      const names = flags.map((flag) => flag.replace(/^--/, '-l ').replace(/^-(\w)$/, '-s $1')).join(' ');
      return `${complete} ${names}${values === null ? '' : ` -r ${fishValues(values)}`}`;
    });
    const words = [commands, argument].filter((values) => values.length > 0);
    return [...words.map((values) => `${complete} ${fishValues(values)}`), ...flagLines];
  });
  return `function __raft_at
  set -l at raft
  set -l pending
  for word in (commandline -opc)[2..]
    if set -q pending[1]
      set pending
    else if contains -- $word ${valueOptions(levels)
      .flatMap(([flags]) => flags)
      .join(' ')}
      set pending 1
    else if contains -- "$at $word" ${levels.map(({ path }) => `'${path}'`).join(' ')}
      set at "$at $word"
    end
  end
  test "$at" = "$argv[1]"
end
complete -c raft -f
${lines.join('\n')}
`;
}

/** The completion script for each shell. */
export const scripts: Readonly<Record<'bash' | 'zsh' | 'fish', (levels: readonly Level[]) => string>> = {
  bash,
  zsh,
  fish,
};
