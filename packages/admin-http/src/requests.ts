import { type ClusterInfo, RaftError, type RaftEvent } from '@raft/base';
import { viaProxy } from '@raft/base/helpers';
import { reduceError, withoutCredentials } from '@raft/base/internal';
import type { ProblemDocument } from '@raft/middleware';
import { readEvents } from './http/read-events.js';
import {
  describeForeign,
  hasResultStatus,
  hasSample,
  hasType,
  isConclusive,
  jsonIn,
  memberHeader,
  missingIn,
  problemFields,
  problemIn,
  resultIn,
} from './responses/forms.js';
import { wholeBackup } from './responses/whole-backup.js';

/** The client waits this much longer than the node, so that it gets the node's own timeout error. */
const graceMs = 1_000;

export interface AdminClientOptions {
  /** With the prefix: `http://127.0.0.1:8080/consensus`. */
  readonly url: string;
  readonly token?: string;
  /** The timeout of a request in milliseconds. Default 30,000. */
  readonly timeoutMs?: number;
  /** Default: the global `fetch`. Pass another one to use your own CA or a client certificate. */
  readonly fetch?: typeof globalThis.fetch;
}

interface Call {
  readonly method: 'GET' | 'POST';
  readonly path: string;
  readonly body?: unknown;
}

/** The HTTP requests of an `AdminClient`. Whatever is not a member's complete response counts as no response. */
export class Requests {
  readonly #options: AdminClientOptions;

  constructor(options: AdminClientOptions) {
    this.#options = options;
  }

  get url(): string {
    return this.#options.url.replace(/\/$/, '');
  }

  /** Any response but a problem document, whoever has sent it. */
  send(call: Call): Promise<Response> {
    return this.#inTime(call, async (response) => {
      const bytes = await response.arrayBuffer();
      // A status such as 204 allows no body, not even an empty one.
      return new Response(bytes.byteLength === 0 ? null : bytes, response);
    });
  }

  async json<T>(call: Call): Promise<T> {
    const [response, result] = await this.#inTime(call, async (one) => [one, await jsonIn(one)] as const);
    if (!hasResultStatus(response, call.path)) throw this.#foreign(call, response);
    const missing = missingIn(result, call.path);
    if (missing !== undefined) throw this.#foreign(call, response, missing);
    if (isConclusive(result, call.path) || (await this.#isMarked(response))) return result as T;
    throw this.#foreign(call, response, `the header ${memberHeader}`);
  }

  metrics(): Promise<string> {
    const call: Call = { method: 'GET', path: '/metrics' };
    return this.#inTime(call, async (response) => {
      const text = await response.text();
      const isPage = response.headers.has(memberHeader) || (!hasType(response, 'text/html') && hasSample(text));
      if (response.ok && isPage) return text;
      throw this.#foreign(call, response, "a sample in Prometheus's format");
    });
  }

  events(path: string, signal?: AbortSignal): AsyncGenerator<RaftEvent> {
    return this.#stream(path, 'text/event-stream', readEvents, signal);
  }

  backup(path: string, signal?: AbortSignal): AsyncGenerator<Uint8Array> {
    return this.#stream(path, 'application/octet-stream', (body) => body.pipeThrough(wholeBackup()), signal);
  }

  async *#stream<T>(
    path: string,
    type: string,
    read: (body: ReadableStream<Uint8Array>) => AsyncIterable<T>,
    signal?: AbortSignal,
  ): AsyncGenerator<T> {
    const call: Call = { method: 'GET', path };
    const response = await this.#fetch(call, signal);
    if (!response.ok || !hasType(response, type) || response.body === null) {
      await response.body?.cancel().catch(() => {});
      throw this.#foreign(call, response, `a body of type ${type}`);
    }
    try {
      yield* read(response.body);
    } catch (cause) {
      throw signal?.aborted === true ? cause : this.#unanswered(call, reduceError(cause));
    }
  }

  /**
   * Whether a response has the headers of a member. A proxy may remove `memberHeader`:
   * then the headers must be those that `/status` has at this URL. A balancer may give that request
   * to another member, so only `Cache-Control` is compared.
   */
  async #isMarked({ headers }: Response): Promise<boolean> {
    if (headers.has(memberHeader)) return true;
    const path = '/status';
    const isAlike = async (response: Response): Promise<boolean> => {
      const status = (await resultIn(response, path)) as { readonly cluster: ClusterInfo } | undefined;
      const isMixed = new Set(status?.cluster.nodes.flatMap(({ version }) => version ?? [])).size > 1;
      const names = isMixed ? ['Cache-Control'] : ['Cache-Control', memberHeader];
      return status !== undefined && names.every((name) => response.headers.get(name) === headers.get(name));
    };
    return this.#inTime({ method: 'GET', path }, isAlike).catch(() => false);
  }

  /** Sends a request and reads its response, both within the timeout. */
  async #inTime<T>(call: Call, read: (response: Response) => Promise<T>): Promise<T> {
    const timeout = new AbortController();
    const timeoutMs = this.#options.timeoutMs ?? 30_000;
    const late = (): void => timeout.abort(new Error(`no response within ${timeoutMs} ms`));
    const timer = setTimeout(late, timeoutMs + graceMs);
    try {
      const path = `${call.path}${call.path.includes('?') ? '&' : '?'}timeout=${Math.ceil(timeoutMs)}ms`;
      const response = await this.#fetch({ ...call, path }, timeout.signal);
      return await read(response).catch((cause: unknown) => {
        throw cause instanceof RaftError ? cause : this.#unanswered(call, reduceError(cause));
      });
    } finally {
      clearTimeout(timer);
    }
  }

  /** Rejects for a problem document. */
  async #fetch(call: Call, signal?: AbortSignal): Promise<Response> {
    const { method, path, body } = call;
    const { token, fetch = globalThis.fetch } = this.#options;
    const headers: Record<string, string> = { Accept: 'application/json, text/plain, */*' };
    if (token !== undefined) headers.Authorization = bearer(token);
    if (body !== undefined) headers['Content-Type'] = 'application/json';
    const init = {
      method,
      headers,
      ...(body !== undefined && { body: JSON.stringify(body) }),
      ...(signal && { signal }),
    };
    let response: Response;
    let problem: ProblemDocument | undefined;
    try {
      response = await fetch(this.url + path, init);
      if (!hasType(response, 'application/problem+json')) return response;
      problem = await problemIn(response);
    } catch (cause) {
      throw this.#unanswered(call, reduceError(cause));
    }
    throw problem === undefined ? this.#foreign(call, response) : errorOf(problem);
  }

  /** `missing` is named only after a status of success, since any other status is the better explanation. */
  #foreign(call: Call, response: Response, missing?: string): RaftError {
    const isProblem = hasType(response, 'application/problem+json') && !response.redirected;
    const why = describeForeign(response, isProblem ? problemFields : response.ok ? missing : undefined);
    return this.#unanswered(call, new Error(why), { httpStatus: response.status });
  }

  #unanswered(call: Call, cause: unknown, details: Readonly<Record<string, unknown>> = {}): RaftError {
    const { url } = this;
    // A password with a space, or in a URL without a scheme, is not recognized, and the error of `fetch` quotes it too.
    if (/^(?:\w+:\/\/)?[^/]*@/.test(withoutCredentials(url))) {
      return new RaftError('RAFT_CONNECTION_FAILED', 'the url cannot contain credentials: set token');
    }
    const why = cause instanceof Error ? ((cause.cause as Error | undefined)?.message ?? cause.message) : String(cause);
    // The CLI gives this name to the socket of a directory.
    const via = url.startsWith('http://dir.localhost/') ? '' : viaProxy(url);
    // A query may hold a token.
    const message = `no response from ${withoutCredentials(url).replace(/(?<=[?#]).+/s, '…')}${via}: ${why}`;
    if (!isChange(call)) return new RaftError('RAFT_CONNECTION_FAILED', message, { cause, details, retryable: true });
    const doubt = `${message.trim()}. The change may have taken effect: check before you repeat it`;
    return new RaftError('RAFT_CONNECTION_FAILED', doubt, { cause, details, indeterminate: true });
  }
}

function isChange({ method, path, body }: Call): boolean {
  return method !== 'GET' && !/^\/(read|watch|config\/check)(\?|$)/.test(path) && Object(body).dry_run !== true;
}

/** `fetch` would quote an invalid token in its error. */
function bearer(token: string): string {
  if (/^[\x20-\x7e\xa0-\xff]*$/.test(token.trim())) return `Bearer ${token.trim()}`;
  const message = 'the token has a line break or another character that an HTTP header cannot carry; copy it again';
  throw new RaftError('RAFT_VALIDATION', message, { fatal: false });
}

function errorOf({ code, detail, details, retryable, indeterminate, leader, leaderUrl }: ProblemDocument): RaftError {
  const more = { ...details, leader, leaderUrl };
  return RaftError.fromJSON({ code, message: detail, retryable, indeterminate, details: more });
}
