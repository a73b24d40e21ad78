import { resolve } from 'node:path';
import { invalidArgument } from '@raft/base/helpers';
import type { Command } from 'commander';
import { targetOf } from '../connection/target.js';
import { readTlsFiles } from '../connection/tls.js';
import { contextNamed, contextsToChange, readContexts, writeContexts } from '../contexts.js';
import { ExitCode } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import type { Shell } from '../shell.js';

/** Commands for contexts. They change only the user's contexts file. */
export function addContextCommands(program: Command, { io, act }: Shell): void {
  const context = program.command('context').description('manage contexts: saved endpoints and credentials');
  context
    .command('add')
    .argument('<name>')
    .description(
      'save --endpoint, --cacert, --cert, --key and RAFT_TOKEN as a context; the first context becomes the current one',
    )
    .action(
      act(async (name: string, _, command: Command) => {
        const invocation = Invocation.of(command, io);
        if (!invocation.options.endpoint?.length) {
          throw invalidArgument('pass --endpoint HOST:PORT or URL: the admin API of the cluster');
        }
        const { endpoint, token, ...given } = await targetOf(invocation.options, io.env);
        await readTlsFiles(given, io.env);
        // Absolute, so that the context works in any directory.
        const [cacert, cert, key] = [given.cacert, given.cert, given.key].map((path) => path && resolve(path));
        const { current, contexts } = await contextsToChange(io.env);
        if (invocation.isDry(`save ${endpoint.join(', ')} as ${name}`)) return ExitCode.healthy;
        const added = { endpoint, cacert, cert, key };
        await writeContexts(io.env, {
          current: current ?? name,
          contexts: { ...contexts, [name]: { ...added, token } },
        });
        const hasToken = token !== undefined;
        const text = `${name} is ${endpoint.join(', ')}${hasToken ? ', with a token' : ''}${cert ? ', with a client certificate' : ''}`;
        invocation.print.one('context', { name, current: (current ?? name) === name, ...added, hasToken }, text);
        return ExitCode.healthy;
      }),
    );
  context
    .command('use')
    .argument('<name>')
    .description('set the current context')
    .action(
      act(async (name: string, _, command: Command) => {
        const invocation = Invocation.of(command, io);
        const known = await contextsToChange(io.env);
        contextNamed(known, name);
        if (invocation.isDry(`switch to context ${name}`)) return ExitCode.healthy;
        await writeContexts(io.env, { ...known, current: name });
        invocation.print.one('context', { name, current: true }, `switched to context ${name}`);
        return ExitCode.healthy;
      }),
    );
  context
    .command('list')
    .description('list the contexts')
    .action(
      act(async (_, command: Command) => {
        const { current, contexts } = await readContexts(io.env);
        const rows = Object.entries(contexts).map(([name, { endpoint, token, cacert, cert, key }]) => {
          return { name, current: name === current, endpoint, hasToken: token !== undefined, cacert, cert, key };
        });
        Invocation.of(command, io).print.rows('contexts', rows, {
          columns: {
            current: (row) => (row.current ? '*' : ''),
            name: ({ name }) => name,
            endpoint: ({ endpoint }) => endpoint.join(','),
            token: ({ hasToken }) => (hasToken ? 'yes' : 'no'),
          },
          wide: { cacert: ({ cacert }) => cacert, cert: ({ cert }) => cert, key: ({ key }) => key },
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
        const invocation = Invocation.of(command, io);
        const known = await contextsToChange(io.env);
        contextNamed(known, name);
        if (invocation.isDry(`remove context ${name} and its token`)) return ExitCode.healthy;
        const { [name]: _, ...contexts } = known.contexts;
        await writeContexts(io.env, { current: known.current === name ? null : known.current, contexts });
        invocation.print.one('context', { name, removed: true }, `removed context ${name}`);
        return ExitCode.healthy;
      }),
    );
}
