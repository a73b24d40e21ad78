import { RaftError, type RaftErrorCode } from '@raft/base';

export interface ProblemContext {
  readonly leader: string | null;
  readonly leaderUrl: string | null;
}

/** A problem document (RFC 9457). */
export interface Problem<Code extends string = RaftErrorCode> {
  readonly type: 'about:blank';
  readonly title: string;
  readonly status: number;
  /** Stable across releases, unlike `detail`. */
  readonly code: Code;
  readonly detail: string;
  /** A retry may succeed, and cannot apply the request twice. */
  readonly retryable: boolean;
  /** The request may have taken effect. */
  readonly indeterminate: boolean;
  readonly details: Readonly<Record<string, unknown>>;
}

/** The body of an error response. */
export interface ProblemDocument extends Problem, ProblemContext {}

/** An error can quote its input, whose size the client chooses. */
const maxDetailLength = 4_000;
const maxFieldLength = 16_000;

/** A `detail` of more than 4,000 characters loses its middle. A field of `details` whose JSON has more than 16,000 is left out. */
export function problemOf(thrown: unknown): Problem {
  const { code, message, httpStatus: status, retryable, indeterminate, details } = RaftError.from(thrown);
  const title = code
    .replace(/^RAFT_/, '')
    .toLowerCase()
    .replaceAll('_', ' ');
  const detail = shortened(message);
  return { type: 'about:blank', title, status, code, detail, retryable, indeterminate, details: bounded(details) };
}

/** The start of a message has the cause, and its end the next step. */
function shortened(message: string): string {
  if (message.length <= maxDetailLength) return message;
  const kept = maxDetailLength / 2 - 2;
  // Through a buffer, because a cut can split a surrogate pair.
  return Buffer.from(`${message.slice(0, kept)} … ${message.slice(-kept)}`).toString();
}

/** Callers decide by these fields, so none is cut. */
function bounded(details: Problem['details']): Problem['details'] {
  const large = Object.keys(details).filter((name) => isLarge(details[name]));
  if (large.length === 0) return details;
  const kept = Object.entries(details).filter(([name]) => !large.includes(name));
  return { ...Object.fromEntries(kept), omitted: `${large.join(', ')}: more than ${maxFieldLength} characters` };
}

function isLarge(value: unknown): boolean {
  try {
    return (JSON.stringify(value) ?? '').length > maxFieldLength;
  } catch {
    // `textOf` sends no details then.
    return false;
  }
}

/** Converts an error to an `application/problem+json` response, with `Retry-After` if waiting can help. */
export function problemResponse(thrown: unknown, context: ProblemContext): Response {
  const problem: ProblemDocument = { ...problemOf(thrown), ...context };
  const headers = new Headers({ 'Content-Type': 'application/problem+json', 'Cache-Control': 'no-store' });
  const { retryAfterMs } = problem.details;
  if (typeof retryAfterMs === 'number') {
    headers.set('Retry-After', String(Math.max(1, Math.ceil(retryAfterMs / 1_000))));
  } else if (problem.retryable && problem.status === 503) headers.set('Retry-After', '1');
  return new Response(`${textOf(problem)}\n`, { status: problem.status, headers });
}

function textOf(problem: ProblemDocument): string {
  try {
    return JSON.stringify(problem);
  } catch {
    // Whoever threw the error chose details that are not JSON.
    return JSON.stringify({ ...problem, details: {} });
  }
}
