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
    .description('report every problem in a configuration file')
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
    .description('show the effective configuration (file, environment and defaults), with secrets masked')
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
    .description('reload the configuration of the node')
    .action(
      act(async (_, command: Command) => {
        const session = Session.of(command, io);
        const { client } = await session.anyNode();
        const result = await (session.options.dryRun ? client.checkReload().catch(unlessNoRoute) : client.reload());
        session.isDry('reload the configuration of the node');
        if (result !== undefined) session.print.one('reload', result as object);
        return ExitCode.healthy;
      }),
    );
}
