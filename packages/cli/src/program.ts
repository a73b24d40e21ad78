import { forOperators } from '@raft/config/internal';
import { RaftError } from '@raft/core';
import { invalidArgument, quotesApplication } from '@raft/core/internal';
import { Command, CommanderError, Option } from 'commander';
import { endpoints, milliseconds } from './arguments.js';
import { addCertificateCommands } from './commands/certs.js';
import { addCheckCommands } from './commands/check.js';
import { addClusterCommands } from './commands/cluster.js';
import { addCompletionCommand } from './commands/completion.js';
import { addConfigCommands } from './commands/config.js';
import { addConsoleCommand } from './commands/console.js';
import { addContextCommands } from './commands/context.js';
import { addCronCommands } from './commands/cron.js';
import { addDevCommand } from './commands/dev.js';
import { addInitCommand } from './commands/init.js';
import { addKvCommands } from './commands/kv.js';
import { addLeaseCommands } from './commands/lease.js';
import { addLockCommand } from './commands/lock.js';
import { withCommandApart } from './commands/lock-arguments.js';
import { addLogCommands } from './commands/log.js';
import { addMemberCommands } from './commands/members.js';
import { addQueueCommands } from './commands/queue.js';
import { addRecoveryCommands } from './commands/recovery.js';
import { addRoleCommands } from './commands/role.js';
import { addStartCommand } from './commands/start.js';
import { addStateCommands } from './commands/state.js';
import { addStorageCommands } from './commands/storage.js';
import { addUserCommands } from './commands/user.js';
import { defaultEndpoint } from './connection/endpoint.js';
import { ExitCode, exitCodeOf, withoutQuorum } from './exit-codes.js';
import type { Io } from './io.js';
import { withoutOptionValue } from './output/parser-errors.js';
import { formats } from './output/printer.js';
import { OutputError } from './output/standard-output.js';
import { terminalOf } from './output/terminal.js';
import type { Shell } from './shell.js';
import { cliVersion } from './version.js';

const commandsWithNamespaces = ['kv', 'lease', 'lock', 'queue', 'cron'];

/** Any other command would ignore the option, and `raft apply` would then write outside the namespace. */
function checkNamespace(program: Command, command: Command): void {
  if (program.opts().namespace === undefined || commandsWithNamespaces.includes(command.name())) {
    return;
  }
  throw invalidArgument(`\`raft ${command.name()}\` has no namespaces: leave out --namespace`);
}

/** `init` and `certs` have a `--dir` of their own, which the parser gives to the program. */
function passDir(program: Command, command: Command): void {
  const { dir } = program.opts();
  if (dir === undefined) return;
  if (command.options.some(({ long }) => long === '--dir')) command.setOptionValueWithSource('dir', dir, 'cli');
  else if (dir === '') throw invalidArgument('--dir is empty: name the data directory');
  else if (['start', 'dev'].includes(command.name()) || command.opts().config !== undefined) {
    throw invalidArgument('--dir is for a member of joinCluster, and does not go with start, dev or --config');
  }
}

/** Adds the commands under the headings of `raft --help`. */
function addCommands(program: Command, shell: Shell): void {
  program.commandsGroup('Set up and run a cluster:');
  addDevCommand(program, shell);
  addInitCommand(program, shell);
  addStartCommand(program, shell);
  addConfigCommands(program, shell);
  addCertificateCommands(program, shell);
  addCheckCommands(program, shell);

  program.commandsGroup('Inspect a cluster:');
  addClusterCommands(program, shell);
  addConsoleCommand(program, shell);

  program.commandsGroup('Change members and the leader:');
  addMemberCommands(program, shell);

  program.commandsGroup('Work with keys, locks and jobs:');
  addKvCommands(program, shell);
  addLeaseCommands(program, shell);
  addLockCommand(program, shell);
  addQueueCommands(program, shell);
  addCronCommands(program, shell);

  program.commandsGroup('Work with the state machine:');
  addStateCommands(program, shell);

  program.commandsGroup('Control access:');
  addRoleCommands(program, shell);
  addUserCommands(program, shell);

  program.commandsGroup('Back up and repair:');
  addRecoveryCommands(program, shell);
  addStorageCommands(program, shell);
  addLogCommands(program, shell);

  program.commandsGroup('Use this tool:');
  addContextCommands(program, shell);
  addCompletionCommand(program, shell);
  // The implicit `help` would be in no group.
  program.helpCommand(true);
}

export function makeProgram(shell: Shell): Command {
  const { io } = shell;
  const program = new Command('raft').description('Runs, inspects and administers Raft clusters.');
  program
    .option(
      '-e, --endpoint <urls>',
      `HOST:PORT or URL of any node's admin API; RAFT_ENDPOINT (else ${defaultEndpoint})`,
      endpoints,
    )
    .option('--dir <folder>', 'instead of an endpoint: the dir that an application on this machine gives joinCluster')
    .option('--cacert <file>', "the authorities that verify the node's certificate; RAFT_CACERT")
    .option('--cert <file>', 'a client certificate; RAFT_CERT')
    .option('--key <file>', 'its key, unless it is in the same file; RAFT_KEY')
    .option('--context <name>', 'a context saved with `raft context add`; RAFT_CONTEXT')
    .option(
      '--namespace <prefix>',
      `for ${commandsWithNamespaces.join(', ')}: work under this key prefix; RAFT_NAMESPACE`,
    )
    .addOption(new Option('-o, --output <format>', 'RAFT_OUTPUT (else table)').choices([...formats]))
    .addOption(new Option('--timeout <duration>', 'request timeout').argParser(milliseconds).default(30_000, '30s'))
    .option('-y, --yes', 'skip confirmation prompts', false)
    .option('--dry-run', 'run the checks, and change nothing', false)
    .version(cliVersion(), '-V, --version', 'print the version')
    .hook('preSubcommand', checkNamespace)
    .hook('preAction', passDir)
    .exitOverride()
    .configureOutput({
      writeOut: io.out,
      writeErr: io.note,
      outputError: (text, write) => write(withoutOptionValue(text)),
    });
  addCommands(program, shell);
  program.addHelpText(
    'after',
    '\nRAFT_TOKEN is the token for the admin API, and RAFT_PASSPHRASE decrypts a key.\nExit codes: 0 healthy, 1 error, 2 degraded, 3 no quorum, 4 no node reachable.\nData goes to stdout, diagnostics to stderr.',
  );
  return program;
}

/** Runs one command line, without the program's name, and resolves with its exit code. */
export async function run(args: readonly string[], io: Io): Promise<ExitCode> {
  let code: ExitCode = ExitCode.healthy;
  const act: Shell['act'] =
    (work) =>
    async (...args) => {
      code = await work(...args);
    };
  const terminal = terminalOf(io);
  const program = makeProgram({ io: terminal, act });
  try {
    await program.parseAsync(withCommandApart(args, program), { from: 'user' });
    return code;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? ExitCode.healthy : ExitCode.error;
    if (error instanceof OutputError && error.isClosedPipe) return ExitCode.healthy;
    const failure = RaftError.from(error);
    const message = quotesApplication(failure) ? failure.message : forOperators(failure.message);
    // Only the report on a configuration has several lines.
    if (failure.code === 'RAFT_INVALID_CONFIG') terminal.note(`${message}\n`);
    else terminal.noteLine(message);
    if (exitCodeOf(error) === ExitCode.noQuorum && !message.includes('raft recover')) terminal.noteLine(withoutQuorum);
    return exitCodeOf(error);
  }
}
