import { Agent } from 'node:http';
import { invalidArgument } from '@raft/base/helpers';
import { agentPool } from '@raft/middleware/internal';
import { httpFetch } from './http-fetch.js';
import type { TargetFlags } from './target.js';

/** Stands for the member of `--dir`. The name is never resolved. */
export const directoryUrl = 'http://dir.localhost/consensus';

/** A `fetch` that sends the requests for `directoryUrl` through the directory's socket, and no others. */
export async function fetchIn(dir: string, flags: TargetFlags, timeoutMs: number): Promise<typeof globalThis.fetch> {
  if ((flags.endpoint ?? flags.context) !== undefined) {
    throw invalidArgument('--dir names the member: leave out --endpoint and --context');
  }
  const { adminSocket } = await import('@raft/node/local');
  // Fails now, with an error that names the directory instead of the URL.
  (await adminSocket(dir, timeoutMs)).destroy();
  const agent = new Agent({ keepAlive: true, timeout: 4_000 });
  agent.createConnection = (_, done) =>
    void adminSocket(dir, timeoutMs).then(
      (socket) => done?.(null, socket),
      // Node reads no socket after an error.
      (error) => done?.(error, undefined as never),
    );
  const others = agentPool();
  return httpFetch((url) => (url.href.startsWith(directoryUrl) ? agent : others(url)));
}
