import { configJsonSchema, describeConfig, loadConfig } from '@raft/config';
import type { Command } from 'commander';
import { stringify } from 'yaml';
import { unlessNoRoute } from '../dry-run.js';
import { ExitCode } from '../exit-codes.js';
import { Session } from '../session.js';
import type { Shell } from '../shell.js';

/** Commands for configuration files: nothing has to run. */
export function addConfigCommands(program: Command, { io, act }: Shell): void {
  const config = program.command('config').description('check and show configuration files');
  config
    .command('validate')
    .argument('<file>')
    .description('say everything that is wrong with a file')
    .action(
      act(async (file: string) => {
        const { warnings } = await loadConfig(file, { env: io.env });
        for (const { path, message } of warnings) io.note(`warning: ${path}: ${message}\n`);
        io.out(`${file} is valid\n`);
        return warnings.length === 0 ? ExitCode.healthy : ExitCode.degraded;
      }),
    );
  config
    .command('show')
    .argument('<file>')
    .description('what a file, the environment and the defaults come to; secrets masked')
    .action(
      act(async (file: string, _, command: Command) => {
        const shown = describeConfig((await loadConfig(file, { env: io.env })).config);
        const { output } = Session.of(command, io).options;
        io.out(output === 'json' ? `${JSON.stringify(shown, null, 2)}\n` : stringify(shown));
        return ExitCode.healthy;
      }),
    );
  config
    .command('schema')
    .description('the JSON Schema of configuration files, for editors')
    .action(
      act(() => {
        io.out(`${JSON.stringify(configJsonSchema(), null, 2)}\n`);
        return ExitCode.healthy;
      }),
    );
  config
    .command('reload')
    .description('have the node read its configuration again')
    .action(
      act(async (_, command: Command) => {
        const session = Session.of(command, io);
        const { client } = await session.anyNode();
        const result = await (session.options.dryRun ? client.checkReload().catch(unlessNoRoute) : client.reload());
        session.isDry('have the node read its configuration again');
        if (result !== undefined) session.print.one('reload', result as object);
        return ExitCode.healthy;
      }),
    );
}
