import { clientNames } from '@raft/base/internal';
import { agentPool } from '@raft/middleware/internal';
import type { Io } from '../io.js';
import { httpFetch } from './http-fetch.js';
import type { Target } from './target.js';
import { readTlsFiles } from './tls.js';

/** The `fetch` for a target, with its certificates. */
export async function fetchFor(target: Target, env: Io['env']): Promise<typeof globalThis.fetch> {
  const names = clientNames();
  const tls = await readTlsFiles(target, env);
  const fetch = httpFetch(agentPool({ ...tls, lookup: (...args) => names.dial({}).lookup(...args) }));
  let requests = 0;
  return (url, init) => {
    requests++;
    // Ends the look-ups that no request waits for.
    return fetch(url, init).finally(() => --requests === 0 && names.close());
  };
}
