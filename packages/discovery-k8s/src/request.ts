/**
 * Requests go through `node:http`, with the agent and the credentials that the client library derives from the kubeconfig.
 * The library's own requests use undici, where a watch or a TLS handshake that gets no response cannot be cancelled, and
 * where a SOCKS proxy to an IP address throws outside of any promise.
 */
import http, { type IncomingMessage, STATUS_CODES } from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { onAbort } from '@raft/base/helpers';
import type { Credentials } from './credentials.js';

/** A response whose status is not a success. The message is the server's, in one line. */
export class Rejection extends Error {
  readonly code: number;

  constructor(code: number, body: string) {
    super([`${code} ${STATUS_CODES[code] ?? ''}`.trimEnd(), ...messageIn(body)].join(': '));
    this.code = code;
  }
}

/** Sends a GET, or a merge patch if `patch` is given. `signal` cancels the request and the reading of its response. */
export async function request(
  credentials: Credentials,
  path: string,
  signal: AbortSignal,
  patch?: object,
): Promise<IncomingMessage> {
  const { server, options } = await credentials.current();
  const url = new URL(server.replace(/\/$/, '') + path);
  const headers = {
    ...options.headers,
    Accept: 'application/json',
    'User-Agent': 'raft-discovery-k8s',
    ...(patch && { 'Content-Type': 'application/merge-patch+json' }),
  };
  signal.throwIfAborted();
  const { promise, resolve, reject } = Promise.withResolvers<IncomingMessage>();
  // A request that waits for a proxy's tunnel does not report its cancellation.
  const stopListening = onAbort(signal, reject);
  try {
    (url.protocol === 'https:' ? https : http)
      .request(url, { ...options, method: patch ? 'PATCH' : 'GET', headers, signal }, resolve)
      .on('error', reject)
      .end(patch && JSON.stringify(patch));
    const response = await promise;
    const { statusCode = 0 } = response;
    if (statusCode >= 300) throw new Rejection(statusCode, await text(response));
    return response;
  } catch (cause) {
    if (cause instanceof Rejection || signal.aborted) throw cause;
    const { code, message } = cause as NodeJS.ErrnoException;
    if (code === 'ERR_INVALID_CHAR') {
      throw new Error(
        'the token has a character that an HTTP header cannot carry, such as a line break; copy it again',
      );
    }
    const failure = `request to ${url.origin}${url.pathname} failed, reason: ${message || code}`;
    throw Object.assign(new Error(failure), { code });
  } finally {
    stopListening();
  }
}

function messageIn(body: string): string[] {
  try {
    const { message } = JSON.parse(body) as { readonly message?: unknown };
    return typeof message === 'string' ? [message] : [];
  } catch {
    return [];
  }
}
