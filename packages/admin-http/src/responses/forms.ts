/**
 * Tells a member's responses from those of a proxy or a login page, by the fields that every release sends. The console
 * bundles this file, so it uses nothing of Node.
 */
import type { ProblemDocument } from '@raft/middleware';

/** Marks a result, for the routes whose content the application chooses. Releases up to 0.6.0 do not send it. */
export const memberHeader = 'X-Raft-Admin-Api';

type Form = (body: unknown) => boolean;

const kindOf = (value: unknown): string => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value);

/** An object with these fields, each of a kind such as `number` or `string|null`. */
const fields =
  (kinds: Readonly<Record<string, string>>): Form =>
  (body) =>
    Object.entries(kinds).every(([name, kind]) => kind.split('|').includes(kindOf(Object(body)[name])));

const listOf =
  (form: Form): Form =>
  (body) =>
    Array.isArray(body) && body.every(form);

const indexed = fields({ index: 'number' });
const entry = fields({ index: 'number', term: 'number' });
const log = fields({ entries: 'array', commitIndex: 'number' });

/** The first pattern that matches a path counts. */
const forms: readonly (readonly [RegExp, Form])[] = [
  [/^\/status$/, fields({ node: 'object', stats: 'object', cluster: 'object' })],
  [/^\/cluster$/, fields({ members: 'array', hasQuorum: 'boolean' })],
  [/^\/cluster\/history$/, fields({ samples: 'array', timeline: 'array' })],
  [/^\/cluster\/log\//, (body) => body === null || log(body)],
  [/^\/health\/detailed$/, fields({ healthy: 'boolean', hasQuorum: 'boolean', checks: 'array' })],
  [/^\/why$/, fields({ why: 'string' })],
  [/^\/leader$/, fields({ leaderId: 'string', term: 'number' })],
  [/^\/nodes$/, listOf(fields({ id: 'string', address: 'string', port: 'number' }))],
  [/^\/snapshots$/, listOf(entry)],
  [/^\/configuration$/, fields({ index: 'number', configuration: 'object' })],
  [/^\/map$/, fields({ available: 'boolean' })],
  [/^\/access$/, fields({ name: 'string|null', role: 'string|null', reason: 'string|null' })],
  [/^\/access\/write$/, (body) => Object(body).role === 'write'],
  [/^\/access\/admin$/, (body) => Object(body).role === 'admin'],
  [/^\/nodes\/replace$/, fields({ pending: 'boolean' })],
  [/^\/(nodes\/\w+|barrier|read)$/, indexed],
  [/^\/leadership\//, fields({ leader: 'string', term: 'number' })],
  [/^\/(apply|snapshot)$/, entry],
  [/^\/watch$/, (body) => body === null || indexed(body)],
];

const formOf = (path: string): Form | undefined => forms.find(([pattern]) => pattern.test(path.split('?')[0]!))?.[1];

/** The body as JSON; undefined if it is none. Rejects if the connection breaks. */
async function jsonIn(response: Response): Promise<unknown> {
  const text = await response.text();
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export function hasType({ headers }: Response, type: string): boolean {
  return headers.get('content-type')?.startsWith(type) === true;
}

/** The result of the route at `path`, such as `/status`; undefined if the response is not one. */
export async function resultIn(response: Response, path: string): Promise<unknown> {
  const body = await jsonIn(response);
  const isUnhealthy = response.status === 503 && path === '/health/detailed';
  return (response.ok || isUnhealthy) && formOf(path)?.(body) !== false ? body : undefined;
}

/** What `@raft/config` gives for the routes of `/config`. An application's own admin API may give anything else. */
const usualConfigForms = [fields({ node_id: 'string' }), fields({ applied: 'array', restart: 'array' })];

/** Whether the fields of a result show that a member sent it. An empty list has none, so its header decides. */
export function isConclusive(result: unknown, path: string, { headers }: Response): boolean {
  if (formOf(path) === undefined) return usualConfigForms.some((form) => form(result));
  return Object(result).length !== 0 || headers.get('Cache-Control') === 'no-store';
}

const isProblem = fields({ code: 'string', detail: 'string', retryable: 'boolean', indeterminate: 'boolean' });

/** A member's error; undefined for any other response, such as a gateway's own problem document. */
export async function problemIn(response: Response): Promise<ProblemDocument | undefined> {
  const body = await jsonIn(response);
  // A redirect has turned a POST into a GET, so the member rejects a request that was never made.
  if (response.redirected && response.status === 405) return undefined;
  return isProblem(body) ? (body as ProblemDocument) : undefined;
}

/** Whether text has a sample in Prometheus's format, such as `raft_term{node="n1"} 3`. */
export function hasSample(text: string): boolean {
  return /^[a-z_:][\w:]*\w(\{.*\})? +[-+]?(\d[\d.e+-]*|inf|nan)( |$)/im.test(text);
}

/** Describes a response that no member has sent. It quotes no body or query, which may repeat a token. */
export function describeForeign({ status, redirected, url }: Response): string {
  const redirect = redirected ? ` after a redirect to ${url.split(/[?;]/)[0]}` : '';
  return `HTTP ${status}${redirect}, but not a response of the admin API; check the URL, and any proxy in front of it`;
}
