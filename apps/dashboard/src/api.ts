/** Every request of the page goes through `exchange`, so each has a timeout, and fails in one of three ways. */
import { hasType, problemIn, resultIn } from '../../../packages/admin-http/src/responses/forms.js';
import { wholeBackup } from '../../../packages/admin-http/src/responses/whole-backup.js';
import { behindScout, currentToken, tokenValidity, withdrawToken } from './token.js';

/** For how long the node may be silent, in milliseconds. */
export const timeouts = {
  /** A request that is repeated anyway. */
  poll: 4_000,
  /** A request that the user waits for. */
  action: 15_000,
  /** Work on the whole cluster or state, for which the node itself allows 30 seconds by default. */
  long: 60_000,
} as const;

/** The node has responded, with an error. */
export class Rejection extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    detail: string,
    readonly details: Readonly<Record<string, unknown>> = {},
  ) {
    super(detail);
  }
}

/** Something else has responded, such as a proxy or a login page. */
class ForeignResponse extends Error {
  constructor({ status }: Response) {
    super(`the node did not answer: HTTP ${status} came from a proxy or a login page`);
  }
}

class Timeout extends Error {
  constructor(timeoutMs: number) {
    super(`the node did not answer within ${timeoutMs / 1_000} s`);
  }
}

export interface Access {
  readonly name: string | null;
  readonly role: 'read' | 'write' | 'admin' | null;
  readonly reason: string | null;
  /** A user of the map, who has no role and is confined to its prefixes. */
  readonly isUser?: boolean;
}

export interface Limits {
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
}

/** The node marks commands with backticks. What it has put into quotes is a user's text, and stays as it is. */
const withoutBackticks = (text: string): string =>
  text.replace(/(?<!\w)'[^']*'|"[^"]*"|(?<!\S)`([^`]+)`/g, (all, code?: string) => (code ? `“${code}”` : all));

async function rejectionIn(response: Response): Promise<Error> {
  const problem = await problemIn(response);
  if (problem === undefined) return new ForeignResponse(response);
  const { code, indeterminate, details } = problem;
  // The user has filled in a form, and knows nothing of the transaction that the page has made of it.
  const detail = withoutBackticks(problem.detail.replace(/\b(then|if)\[\d+\]: /, ''));
  return new Rejection(response.status, code, indeterminate ? `${detail}. It may have taken effect` : detail, details);
}

/** The status would not tell: an overloaded node responds with 429 too. */
const tokenCodes: readonly string[] = ['RAFT_UNAUTHENTICATED', 'RAFT_RATE_LIMITED'];

/** Sends a request to the node that served this page. The routes are relative to the page. */
async function request(path: string, init: RequestInit): Promise<Response> {
  const token = currentToken();
  const headers = { 'Content-Type': 'application/json', ...(token !== null && { Authorization: `Bearer ${token}` }) };
  const response = await fetch(path, { ...init, headers });
  if (!hasType(response, 'application/problem+json')) return response;
  const error = await rejectionIn(response);
  // `access` is where a token is tried. Every other route gets only one that was accepted before.
  const wasAccepted = token !== null && token === currentToken() && path !== 'access';
  if (wasAccepted && error instanceof Rejection && tokenCodes.includes(error.code)) withdrawToken(error);
  throw error;
}

/** The body has a timeout of its own, because it may be large. `read` can start that again for each part of a stream. */
async function exchange<T>(
  path: string,
  init: RequestInit,
  { timeoutMs = timeouts.action, signal }: Limits,
  read: (response: Response, progressed: () => void) => Promise<T>,
): Promise<T> {
  const silence = new AbortController();
  const ended = AbortSignal.any([silence.signal, tokenValidity(), ...(signal ? [signal] : [])]);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const allow = (ms: number): void => {
    clearTimeout(timer);
    timer = setTimeout(() => silence.abort(new Timeout(ms)), ms);
  };
  const progressed = (): void => allow(Math.max(timeoutMs, timeouts.action));
  allow(timeoutMs);
  try {
    const response = await behindScout(() => request(path, { ...init, signal: ended }));
    progressed();
    return await read(response, progressed);
  } catch (error) {
    throw ended.aborted ? ended.reason : error;
  } finally {
    clearTimeout(timer);
  }
}

function resultOf<T>(path: string, init: RequestInit, limits: Limits): Promise<T> {
  return exchange(path, init, limits, async (response) => {
    const result = await resultIn(response, `/${path}`);
    if (result === undefined) throw new ForeignResponse(response);
    return result as T;
  });
}

export function get<T>(path: string): Promise<T> {
  return resultOf(path, {}, { timeoutMs: timeouts.poll });
}

/** A string is sent as it is. */
export function post<T>(path: string, body: object | string, limits: Limits = {}): Promise<T> {
  return resultOf(path, { method: 'POST', body: typeof body === 'string' ? body : JSON.stringify(body) }, limits);
}

export interface Answer<T> {
  readonly value: T;
  /** The log index of the state that was read. */
  readonly index: number;
}

/** Queries the map. The node gives up a second before the page does, because its error names the cause. */
export function query<T>(
  asked: object,
  consistency: 'linearizable' | 'local' = 'linearizable',
  timeoutMs: number = timeouts.action,
): Promise<Answer<T>> {
  return post(`read?timeout=${timeoutMs - 1_000}ms`, { query: asked, consistency }, { timeoutMs });
}

export function getBackup(): Promise<Blob> {
  return exchange('backup', {}, { timeoutMs: timeouts.long }, (response, progressed) => {
    const { ok, body } = response;
    if (!ok || body === null || !hasType(response, 'application/octet-stream')) throw new ForeignResponse(response);
    const progress = new TransformStream({
      transform(chunk, next) {
        progressed();
        next.enqueue(chunk);
      },
    });
    return new Response(body.pipeThrough(progress).pipeThrough(wholeBackup())).blob();
  });
}

export function messageOf(error: unknown): string {
  const isExplained = error instanceof Rejection || error instanceof ForeignResponse || error instanceof Timeout;
  return isExplained ? error.message : 'the node did not answer';
}
