import { Argument, type Command } from 'commander';
import { levelsOf } from '../completion/grammar.js';
import { scripts } from '../completion/scripts.js';
import { ExitCode } from '../exit-codes.js';
import type { Flags } from '../invocation.js';
import { Printer } from '../output/printer.js';
import type { Shell } from '../shell.js';

/** Prints shell completion scripts. */
export function addCompletionCommand(program: Command, { io, act }: Shell): void {
  program
    .command('completion')
    .addArgument(new Argument('<shell>').choices(Object.keys(scripts)))
    .description('print a completion script for bash, zsh or fish')
    .action(
      act((shell: keyof typeof scripts, _, command: Command) => {
        const script = scripts[shell](levelsOf(program));
        // RAFT_OUTPUT is ignored: a shell's start-up file needs the script itself.
        const { output = 'table' } = command.optsWithGlobals<Flags>();
        if (!new Printer(io, output).data('completion', { shell, script })) io.out(script);
        return ExitCode.healthy;
      }),
    );
}
