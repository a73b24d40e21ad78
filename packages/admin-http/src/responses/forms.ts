/**
 * Tells a member's responses from those of a proxy or a login page, by the fields that every release sends. The console
 * bundles this file, so it uses nothing of Node.
 */
import type { ProblemDocument } from '@raft/middleware';

/** Marks a result, for the routes whose content the application chooses. */
export const memberHeader = 'X-Raft-Admin-Api';

/** Returns what a body lacks to have the form; undefined if it lacks nothing. */
type Form = (body: unknown) => string | undefined;

const kindOf = (value: unknown): string => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value);

/** An object with these fields, each of a kind such as `number` or `string|null`. */
const fields =
  (kinds: Readonly<Record<string, string>>): Form =>
  (body) =>
    Object.entries(kinds)
      .filter(([name, kind]) => !kind.split('|').includes(kindOf(Object(body)[name])))
      .map(([name, kind]) => `"${name}": ${kind}`)
      .join(', ') || undefined;

const listOf =
  (form: Form): Form =>
  (body) =>
    Array.isArray(body) ? body.map(form).find(Boolean) : 'a JSON array';

const nullOr =
  (form: Form): Form =>
  (body) =>
    body === null ? undefined : form(body);

const role =
  (name: string): Form =>
  (body) =>
    Object(body).role === name ? undefined : `"role": "${name}"`;

const indexed = fields({ index: 'number' });
const entry = fields({ index: 'number', term: 'number' });
const log = fields({ entries: 'array', commitIndex: 'number' });

/** The first pattern that matches a path counts. */
const forms: readonly (readonly [RegExp, Form])[] = [
  [/^\/status$/, fields({ node: 'object', stats: 'object', cluster: 'object' })],
  [/^\/cluster$/, fields({ members: 'array', hasQuorum: 'boolean' })],
  [/^\/cluster\/history$/, fields({ samples: 'array', timeline: 'array' })],
  [/^\/cluster\/log\//, nullOr(log)],
  [/^\/health\/detailed$/, fields({ healthy: 'boolean', hasQuorum: 'boolean', checks: 'array' })],
  [/^\/why$/, fields({ why: 'string' })],
  [/^\/leader$/, fields({ leaderId: 'string', term: 'number' })],
  [/^\/nodes$/, listOf(fields({ id: 'string', address: 'string', port: 'number' }))],
  [/^\/snapshots$/, listOf(entry)],
  [/^\/configuration$/, fields({ index: 'number', configuration: 'object' })],
  [/^\/map$/, fields({ available: 'boolean' })],
  [/^\/access$/, fields({ name: 'string|null', role: 'string|null', reason: 'string|null' })],
  [/^\/access\/write$/, role('write')],
  [/^\/access\/admin$/, role('admin')],
  [/^\/nodes\/replace$/, fields({ pending: 'boolean' })],
  [/^\/(nodes\/\w+|barrier|read)$/, indexed],
  [/^\/leadership\//, fields({ leader: 'string', term: 'number' })],
  [/^\/(apply|snapshot)$/, entry],
  [/^\/watch$/, nullOr(indexed)],
];

const formOf = (path: string): Form | undefined => forms.find(([pattern]) => pattern.test(path.split('?')[0]!))?.[1];

/** The body as JSON; undefined if it is none. Rejects if the connection breaks. */
export async function jsonIn(response: Response): Promise<unknown> {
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

/** What `body` lacks to be a result of the route at `path`; undefined if it lacks nothing. */
export function missingIn(body: unknown, path: string): string | undefined {
  return body === undefined ? 'a JSON body' : formOf(path)?.(body);
}

/** Whether the route at `path` sends its result with this status. */
export function hasResultStatus({ ok, status }: Response, path: string): boolean {
  return ok || (status === 503 && path === '/health/detailed');
}

/** The result of the route at `path`, such as `/status`; undefined if the response is not one. */
export async function resultIn(response: Response, path: string): Promise<unknown> {
  const body = await jsonIn(response);
  return hasResultStatus(response, path) && missingIn(body, path) === undefined ? body : undefined;
}

/** What `@raft/config` gives for the routes of `/config`. An application's own admin API may give anything else. */
const usualConfigForms = [fields({ node_id: 'string' }), fields({ applied: 'array', restart: 'array' })];

/** Whether a result counts by its form alone, without a member's headers. */
export function isConclusive(result: unknown, path: string): boolean {
  return formOf(path) !== undefined || usualConfigForms.some((form) => form(result) === undefined);
}

const missingInProblem = fields({ code: 'string', detail: 'string', retryable: 'boolean', indeterminate: 'boolean' });

/** What a problem document lacks if it is not a member's. */
export const problemFields: string = `one of ${missingInProblem({})}`;

/** A member's error; undefined for any other response, such as a gateway's own problem document. */
export async function problemIn(response: Response): Promise<ProblemDocument | undefined> {
  const body = await jsonIn(response);
  // A redirect has turned a POST into a GET, so the member rejects a request that was never made.
  if (response.redirected && response.status === 405) return undefined;
  return missingInProblem(body) === undefined ? (body as ProblemDocument) : undefined;
}

/** Whether text has a sample in Prometheus's format, such as `raft_term{node="n1"} 3`. */
export function hasSample(text: string): boolean {
  return /^[a-z_:][\w:]*\w(\{.*\})? +[-+]?(\d[\d.e+-]*|inf|nan)( |$)/im.test(text);
}

/** Describes a response that no member has sent. It quotes no body or query, which may repeat a token. */
export function describeForeign({ status, redirected, url }: Response, missing?: string): string {
  const redirect = redirected ? ` after a redirect to ${url.split(/[?;]/)[0]}` : '';
  const lack = missing === undefined ? '' : ` (it lacks ${missing})`;
  return `HTTP ${status}${redirect}, but not a response of the admin API${lack}; check the URL, and any proxy in front of it`;
}
