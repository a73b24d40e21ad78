import { RaftError } from '@raft/core';
import type { Command } from 'commander';
import { checkAcceptsWrites, checkRole } from '../dry-run.js';
import { ExitCode } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import type { Shell } from '../shell.js';

/** JSON, or the text itself where it is none. */
function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

function example(line: string): string {
  return `\nThe format depends on the state machine. For the replicated map of \`raft start\`:\n  ${line}`;
}

const levels = ['linearizable', 'lease', 'bounded', 'local'] as const;

/** Commands for the state machine. */
export function addStateCommands(program: Command, { io, act }: Shell): void {
  program
    .command('apply')
    .argument('<type>')
    .argument('[payload]', 'JSON')
    .description('apply a command to the state machine')
    .addHelpText('after', example(`raft apply set '{"key":"greeting","value":"hello"}'`))
    .action(
      act(async (type: string, payload: string | undefined, _, command: Command) => {
        const invocation = Invocation.of(command, io);
        const value = payload === undefined ? undefined : parsed(payload);
        const { client, status } = await invocation.anyNode();
        if (invocation.options.dryRun) await checkAcceptsWrites(client, status);
        if (invocation.isDry(`apply ${type} ${payload ?? ''}`)) return ExitCode.healthy;
        const result = await client.apply({ type, payload: value });
        invocation.print.one('result', result, JSON.stringify(result.value));
        return ExitCode.healthy;
      }),
    );
  program
    .command('read')
    .argument('[query]', 'JSON')
    .option('--consistency <level>', `one of ${levels.join(', ')}`, 'linearizable')
    .description('query the state machine')
    .addHelpText('after', example(`raft read '{"type":"get","key":"greeting"}'`))
    .action(
      act(async (query: string | undefined, options: { consistency: string }, command: Command) => {
        const consistency = levels.find((level) => level === options.consistency);
        if (consistency === undefined) {
          throw new RaftError('RAFT_VALIDATION', `--consistency must be one of ${levels.join(', ')}`);
        }
        const invocation = Invocation.of(command, io);
        const { client } = await invocation.anyNode();
        const result = await client.read(query === undefined ? null : parsed(query), { consistency });
        invocation.print.one('answer', result, JSON.stringify(result.value));
        return ExitCode.healthy;
      }),
    );
  program
    .command('snapshot')
    .description('take a snapshot on the node, and compact its log')
    .action(
      act(async (_, command: Command) => {
        const invocation = Invocation.of(command, io);
        const { client } = await invocation.anyNode();
        if (invocation.options.dryRun) await checkRole(client, 'admin');
        if (invocation.isDry('take a snapshot')) return ExitCode.healthy;
        const { index, bytes, ...rest } = await client.snapshot();
        invocation.print.one('snapshot', { index, bytes, ...rest }, `snapshot of entry ${index}, ${bytes} bytes`);
        return ExitCode.healthy;
      }),
    );
}
