import type { Socket } from 'node:net';
import { proxyFor } from '@raft/core/extensions';
import type { Io } from '../io.js';
import type { Target } from './target.js';
import { readTlsFiles, usesTls } from './tls.js';

/**
 * The `fetch` for a target. Node's own takes no certificates. It also keeps dialling after a request was cancelled, so
 * an endpoint that has vanished would keep the process alive for 10 s after another one has done the work.
 */
export async function fetchFor(target: Target, env: Io['env']): Promise<typeof globalThis.fetch> {
  if (!usesTls(target) && target.endpoint.length === 1) return globalThis.fetch;
  const [tls, { Agent, buildConnector, fetch, ProxyAgent }, { clientNames }] = await Promise.all([
    readTlsFiles(target, env),
    import('undici'),
    import('@raft/wire/client'),
  ]);
  const names = clientNames();
  const connect = buildConnector({ ...tls, lookup: (...args) => names.dial({}).lookup(...args) });
  const dialling = new Set<Socket>();
  const direct = new Agent({
    connect: (options, done) => {
      // The connector returns its socket, although its type does not say so.
      const socket: unknown = connect(options, (...result) => {
        dialling.delete(socket as Socket);
        done(...result);
      });
      dialling.add(socket as Socket);
    },
  });
  const proxies = new Map<string, InstanceType<typeof ProxyAgent>>();
  let requests = 0;
  const send = async (url: string, init: object): Promise<unknown> => {
    const uri = proxyFor(url)?.href;
    if (uri !== undefined) {
      if (!usesTls(target)) return globalThis.fetch(url, init);
      if (!proxies.has(uri)) proxies.set(uri, new ProxyAgent({ uri, requestTls: tls }));
      return fetch(url, { ...init, dispatcher: proxies.get(uri)! });
    }
    requests++;
    try {
      return await fetch(url, { ...init, dispatcher: direct });
    } finally {
      if (--requests === 0) {
        names.close();
        for (const socket of dialling) socket.destroy(new Error('no request waits for this connection'));
      }
    }
  };
  // Node's fetch is undici's, but their typings come from different versions.
  return send as typeof globalThis.fetch;
}
