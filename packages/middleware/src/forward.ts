import { RaftError } from '@raft/core';
import { viaProxy } from '@raft/core/extensions';
import { isSafeMethod } from './methods.js';

/** Names the node that forwarded a request. */
const viaHeader = 'x-raft-forwarded-by';

/** Hop-by-hop headers, which a proxy must not pass on (RFC 9110, 7.6.1). */
const hopHeaders = ['connection', 'keep-alive', 'proxy-connection', 'te', 'trailer', 'transfer-encoding', 'upgrade'];

function withoutHopHeaders(headers: Headers): Headers {
  const passed = new Headers(headers);
  const named = (headers.get('connection') ?? '').toLowerCase().split(',');
  const dropped = new Set([...hopHeaders, ...named.map((one) => one.trim())]);
  for (const name of headers.keys()) if (dropped.has(name)) passed.delete(name);
  return passed;
}

export interface ForwardOptions {
  readonly nodeId: string;
  /** Milliseconds to wait for the headers of the response. */
  readonly timeoutMs: number;
}

/**
 * The request's path and query at another origin. The client chooses the path, so it must not be able to name a host.
 */
export function sameAt(origin: string, request: Request): URL {
  const { pathname, search } = new URL(request.url);
  const url = new URL(origin);
  url.pathname = pathname;
  url.search = search;
  return url;
}

/** Whether another node has already forwarded the request. A request is forwarded at most once. */
export function wasForwarded(request: Request): boolean {
  return request.headers.has(viaHeader);
}

/** The encodings that `fetch` decompresses in every supported version of Node. */
const unpacked = /^(x-gzip|gzip|deflate|br)$/i;

/** Proxies the request to the node at `origin`. Both bodies are streamed. */
export async function forward(
  request: Request,
  origin: string,
  { nodeId, timeoutMs }: ForwardOptions,
): Promise<Response> {
  const headers = withoutHopHeaders(request.headers);
  headers.delete('host');
  headers.delete('expect');
  headers.set(viaHeader, nodeId);
  // Avoids compressing on the leader only to decompress here.
  headers.set('accept-encoding', 'identity');
  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), timeoutMs);
  try {
    const { method, body } = request;
    const signal = AbortSignal.any([timeout.signal, request.signal]);
    const init = {
      method,
      headers,
      signal,
      redirect: 'manual',
      ...(body !== null && { body, duplex: 'half' as const }),
    } as const;
    const result = await fetch(sameAt(origin, request), init);
    const passedOn = withoutHopHeaders(result.headers);
    // The leader compressed anyway, and `fetch` has decompressed the body.
    if (unpacked.test(passedOn.get('content-encoding') ?? ''))
      for (const name of ['content-encoding', 'content-length']) passedOn.delete(name);
    return new Response(result.body, { status: result.status, headers: passedOn });
  } catch (cause) {
    // The request's own body has failed, before anything was sent.
    const { cause: reason } = cause as Error;
    if (reason instanceof RaftError && reason.details.reason === 'already-read') throw reason;
    throw lost(request.method, origin, cause);
  } finally {
    clearTimeout(timer);
  }
}

function lost(method: string, origin: string, cause: unknown): RaftError {
  const isSafe = isSafeMethod(method);
  const next = isSafe
    ? 'nothing was changed, try again'
    : 'the request may have been carried out; check before you repeat it';
  const outcome = isSafe ? { retryable: true } : { indeterminate: true };
  return new RaftError(
    'RAFT_CONNECTION_FAILED',
    `the leader at ${origin}${viaProxy(origin)} did not respond: ${next}`,
    {
      cause,
      ...outcome,
    },
  );
}
