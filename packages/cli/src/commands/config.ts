import { type ConfigProblem, configJsonSchema, describeConfig, loadConfig } from '@raft/config';
import type { Command } from 'commander';
import { stringify } from 'yaml';
import { unlessNoRoute } from '../dry-run.js';
import { ExitCode } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import type { Io } from '../io.js';
import type { Shell } from '../shell.js';

function printWarnings(warnings: readonly ConfigProblem[], io: Io): void {
  for (const { severity = 'warning', message } of warnings) io.note(`${severity}: ${message}\n`);
}

/** Commands for configuration files. Only `reload` needs a running node. */
export function addConfigCommands(program: Command, { io, act }: Shell): void {
  const config = program.command('config').description('check and show configuration files');
  config
    .command('validate')
    .argument('<file>')
    .option('--strict', 'treat notes as warnings, such as a certificate that is missing on this machine')
    .description('report every problem in a configuration file; exit code 1 for errors, 2 for warnings')
    .action(
      act(async (file: string, { strict = false }: { strict?: boolean }, command: Command) => {
        const { warnings } = await loadConfig(file, { env: io.env, checkFiles: 'note' });
        printWarnings(warnings, io);
        Invocation.of(command, io).print.one('validation', { file, valid: true, warnings }, `${file} is valid`);
        return warnings.some(({ severity }) => strict || severity !== 'note') ? ExitCode.degraded : ExitCode.healthy;
      }),
    );
  config
    .command('show')
    .argument('<file>')
    .description('show the effective configuration (file, environment and defaults), with secrets masked')
    .action(
      act(async (file: string, _, command: Command) => {
        const loaded = await loadConfig(file, { env: io.env });
        printWarnings(loaded.warnings, io);
        const shown = describeConfig(loaded.config);
        const { output } = Invocation.of(command, io).options;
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
        const invocation = Invocation.of(command, io);
        const { client } = await invocation.anyNode();
        const result = await (invocation.options.dryRun ? client.checkReload().catch(unlessNoRoute) : client.reload());
        invocation.isDry('reload the configuration of the node');
        if (result !== undefined) invocation.print.one('reload', result as object);
        return ExitCode.healthy;
      }),
    );
}
