import { invalidArgument } from '@raft/base/helpers';
import { quotesApplication } from '@raft/base/internal';
import { forOperators } from '@raft/config/words';
import { RaftError } from '@raft/core';
import { Command, CommanderError, Option } from 'commander';
import { endpoints, milliseconds } from './arguments.js';
import { type AddCommands, loadCommands } from './command-table.js';
import { withCommandApart } from './commands/lock-arguments.js';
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

/** The program with its own options, and no command. */
function bareProgram(): Command {
  const program = new Command('raft').description('Runs, inspects and administers Raft clusters.');
  return program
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
    .exitOverride();
}

/** The first word that is neither an option of the program nor its value. Undefined if the parser stops before it. */
function commandNameIn(args: readonly string[]): string | undefined {
  const silent = { writeOut() {}, writeErr() {} };
  try {
    return bareProgram()
      .configureOutput(silent)
      .parseOptions([...args]).operands[0];
  } catch {
    // The run reports it.
    return undefined;
  }
}

export function makeProgram(shell: Shell, addCommands: AddCommands): Command {
  const { io } = shell;
  const program = bareProgram().configureOutput({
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
  return (await prepare(args))(io);
}

/** Loads the modules that a command line needs, and returns the function that runs it. */
export async function prepare(args: readonly string[]): Promise<(io: Io) => Promise<ExitCode>> {
  const addCommands = await loadCommands(commandNameIn(args));
  return (io) => runWith(addCommands, args, io);
}

async function runWith(addCommands: AddCommands, args: readonly string[], io: Io): Promise<ExitCode> {
  let code: ExitCode = ExitCode.healthy;
  const act: Shell['act'] =
    (work) =>
    async (...args) => {
      code = await work(...args);
    };
  const terminal = terminalOf(io);
  const program = makeProgram({ io: terminal, act }, addCommands);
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
