import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { invalidArgument } from '@raft/base/helpers';
import { nodeRequest, problemResponse, sendResponse } from '@raft/middleware';
import type { Command } from 'commander';
import { directoryUrl, fetchIn } from '../connection/directory.js';
import { ExitCode } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import type { Shell } from '../shell.js';

const passedHeaders = ['accept', 'content-type', 'last-event-id'];

export function addConsoleCommand(program: Command, { io, act }: Shell): void {
  program
    .command('console')
    .option('--port <port>', 'on loopback; 0 takes a free one', Number, 0)
    .description('with --dir: serve the console on loopback, at a secret URL, until Ctrl-C')
    .action(
      act(async ({ port }: { port: number }, command: Command) => {
        const invocation = Invocation.of(command, io);
        const { options } = invocation;
        if (options.dir === undefined) {
          throw invalidArgument('pass --dir. A node with an admin port serves its console at that port');
        }
        const fetch = await fetchIn(options.dir, options, options.timeout);
        if (invocation.isDry('serve the console')) return ExitCode.healthy;
        // Every user of the machine can reach loopback. A cookie would also go to their ports, so the secret is in the path.
        const prefix = `/${randomBytes(24).toString('base64url')}`;
        const server = createServer((message, response) => {
          if (!message.url?.startsWith(`${prefix}/`)) {
            return void response.writeHead(403).end('open the URL that `raft console` has printed\n');
          }
          relay(() => nodeRequest(message, response), directoryUrl + message.url.slice(prefix.length), fetch)
            .then((answer) => sendResponse(answer, response))
            .catch(() => response.destroy());
        });
        await once(server.listen(port, '127.0.0.1'), 'listening');
        const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${prefix}/dashboard`;
        invocation.print.one('console', { url }, url);
        io.noteLine('anyone on this machine who has this URL can administer the cluster; Ctrl-C ends it');
        if (!io.signal.aborted) await once(io.signal, 'abort');
        server.close().closeAllConnections();
        return ExitCode.healthy;
      }),
    );
}

async function relay(read: () => Request, url: string, fetch: typeof globalThis.fetch): Promise<Response> {
  try {
    const request = read();
    const { method, signal } = request;
    const headers = [...request.headers].filter(([name]) => passedHeaders.includes(name));
    return await fetch(url, { method, headers, signal, ...(method === 'POST' && { body: await request.text() }) });
  } catch (error) {
    return problemResponse((error as Error).cause ?? error, { leader: null, leaderUrl: null });
  }
}
