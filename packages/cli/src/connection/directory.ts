import { invalidArgument } from '@raft/core/internal';
import type { TargetFlags } from './target.js';

/** Stands for the member of `--dir`. The name is never resolved. */
export const directoryUrl = 'http://dir.localhost/consensus';

/** A `fetch` that sends the requests for `directoryUrl` through the directory's socket, and no others. */
export async function fetchIn(dir: string, flags: TargetFlags, timeoutMs: number): Promise<typeof globalThis.fetch> {
  if ((flags.endpoint ?? flags.context) !== undefined) {
    throw invalidArgument('--dir names the member: leave out --endpoint and --context');
  }
  const [{ adminSocket }, { Agent, fetch }] = await Promise.all([import('@raft/node/local'), import('undici')]);
  // Fails now, with an error that names the directory instead of the URL.
  (await adminSocket(dir, timeoutMs)).destroy();
  const dispatcher = new Agent({
    connect: (_, done) =>
      void adminSocket(dir, timeoutMs).then(
        (socket) => done(null, socket),
        (error) => done(error, null),
      ),
  });
  const routed = (url: string, init: object) =>
    fetch(url, url.startsWith(directoryUrl) ? { ...init, dispatcher } : init);
  return routed as unknown as typeof globalThis.fetch;
}
