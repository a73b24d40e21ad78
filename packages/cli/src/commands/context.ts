import { RaftError } from '@raft/core';
import type { Command } from 'commander';
import { contextNamed, contextsToChange, readContexts, writeContexts } from '../contexts.js';
import { ExitCode } from '../exit-codes.js';
import { type Flags, isDry, Session } from '../session.js';
import type { Shell } from '../shell.js';

/** Commands for the names of clusters: they change a file of the user's, and no cluster. */
export function addContextCommands(program: Command, { io, act }: Shell): void {
  const context = program.command('context').description('names for the clusters that you look after');
  context
    .command('add')
    .argument('<name>')
    .description('keep --endpoint, and the token in RAFT_TOKEN, under a name; the first one is used from then on')
    .action(
      act(async (name: string, _, command: Command) => {
        const { endpoint } = command.optsWithGlobals<Flags>();
        const token = io.env.RAFT_TOKEN;
        if (endpoint === undefined) throw new RaftError('RAFT_VALIDATION', 'say --endpoint URL: where the cluster is');
        const { current, contexts } = await contextsToChange(io.env);
        if (isDry(command, io, `keep ${endpoint.join(', ')} as ${name}`)) return ExitCode.healthy;
        const added = { endpoint, ...(token !== undefined && { token }) };
        writeContexts(io.env, { current: current ?? name, contexts: { ...contexts, [name]: added } });
        io.out(`${name} is ${endpoint.join(', ')}${token === undefined ? '' : ', with a token'}\n`);
        return ExitCode.healthy;
      }),
    );
  context
    .command('use')
    .argument('<name>')
    .description('have commands go to this one')
    .action(
      act(async (name: string, _, command: Command) => {
        const known = await contextsToChange(io.env);
        contextNamed(known, name);
        if (isDry(command, io, `have commands go to ${name}`)) return ExitCode.healthy;
        writeContexts(io.env, { ...known, current: name });
        io.out(`commands go to ${name}\n`);
        return ExitCode.healthy;
      }),
    );
  context
    .command('list')
    .description('the names that there are')
    .action(
      act((_, command: Command) => {
        const { current, contexts } = readContexts(io.env);
        const rows = Object.entries(contexts).map(([name, { endpoint, token }]) => {
          return { name, current: name === current, endpoint, hasToken: token !== undefined };
        });
        Session.of(command, io).print.rows('contexts', rows, {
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
    .description('forget a name, and its token')
    .action(
      act(async (name: string, _options: object, command: Command) => {
        const known = await contextsToChange(io.env);
        contextNamed(known, name);
        if (isDry(command, io, `forget ${name}, and its token`)) return ExitCode.healthy;
        const { [name]: _, ...contexts } = known.contexts;
        writeContexts(io.env, { current: known.current === name ? null : known.current, contexts });
        io.out(`${name} is forgotten\n`);
        return ExitCode.healthy;
      }),
    );
}
