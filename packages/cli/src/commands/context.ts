import { RaftError } from '@raft/core';
import type { Command } from 'commander';
import { contextNamed, contextsToChange, readContexts, writeContexts } from '../contexts.js';
import { ExitCode } from '../exit-codes.js';
import { type Flags, Invocation, isDry } from '../invocation.js';
import type { Shell } from '../shell.js';

/** Commands for contexts. They change only the user's contexts file. */
export function addContextCommands(program: Command, { io, act }: Shell): void {
  const context = program.command('context').description('manage contexts: saved endpoints and tokens');
  context
    .command('add')
    .argument('<name>')
    .description('save --endpoint and RAFT_TOKEN as a context; the first context becomes the current one')
    .action(
      act(async (name: string, _, command: Command) => {
        const { endpoint } = command.optsWithGlobals<Flags>();
        const token = io.env.RAFT_TOKEN;
        if (endpoint === undefined)
          throw new RaftError('RAFT_VALIDATION', 'pass --endpoint URL: the admin API of the cluster');
        const { current, contexts } = await contextsToChange(io.env);
        if (isDry(command, io, `save ${endpoint.join(', ')} as ${name}`)) return ExitCode.healthy;
        const added = { endpoint, ...(token !== undefined && { token }) };
        writeContexts(io.env, { current: current ?? name, contexts: { ...contexts, [name]: added } });
        io.out(`${name} is ${endpoint.join(', ')}${token === undefined ? '' : ', with a token'}\n`);
        return ExitCode.healthy;
      }),
    );
  context
    .command('use')
    .argument('<name>')
    .description('set the current context')
    .action(
      act(async (name: string, _, command: Command) => {
        const known = await contextsToChange(io.env);
        contextNamed(known, name);
        if (isDry(command, io, `switch to context ${name}`)) return ExitCode.healthy;
        writeContexts(io.env, { ...known, current: name });
        io.out(`switched to context ${name}\n`);
        return ExitCode.healthy;
      }),
    );
  context
    .command('list')
    .description('list the contexts')
    .action(
      act((_, command: Command) => {
        const { current, contexts } = readContexts(io.env);
        const rows = Object.entries(contexts).map(([name, { endpoint, token }]) => {
          return { name, current: name === current, endpoint, hasToken: token !== undefined };
        });
        Invocation.of(command, io).print.rows('contexts', rows, {
          columns: {
            current: (row) => (row.current ? '*' : ''),
            name: ({ name }) => name,
            endpoint: ({ endpoint }) => endpoint.join(','),
            token: ({ hasToken }) => (hasToken ? 'yes' : 'no'),
          },
        });
        return ExitCode.healthy;
      }),
    );
  context
    .command('remove')
    .argument('<name>')
    .description('remove a context and its token')
    .action(
      act(async (name: string, _options: object, command: Command) => {
        const known = await contextsToChange(io.env);
        contextNamed(known, name);
        if (isDry(command, io, `remove context ${name} and its token`)) return ExitCode.healthy;
        const { [name]: _, ...contexts } = known.contexts;
        writeContexts(io.env, { current: known.current === name ? null : known.current, contexts });
        io.out(`removed context ${name}\n`);
        return ExitCode.healthy;
      }),
    );
}
