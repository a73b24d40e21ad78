import type { HealthStatus, RaftEvent } from '@raft/core';
import type { ProblemDocument } from '@raft/middleware';
import type { NodeStatus } from '../src/client.js';
import { readEvents } from '../src/http/read-events.js';
import type { Report } from './summary.js';

const tokenKey = 'raft-token';

/** An error response. */
export class ErrorResponse extends Error {
  constructor(readonly problem: Pick<ProblemDocument, 'status' | 'detail'>) {
    super(problem.detail);
  }
}

/** Kept until the window is closed. */
export function useToken(token: string): void {
  sessionStorage.setItem(tokenKey, token);
}

/** Sends a request to the node that served this page. The routes are relative to the page. */
async function ask(path: string, init: RequestInit = {}): Promise<Response> {
  const token = sessionStorage.getItem(tokenKey);
  const headers: Record<string, string> = { 'Content-Type': 'application/json' };
  if (token !== null) headers.Authorization = `Bearer ${token}`;
  const response = await fetch(path, { ...init, headers: { ...headers, ...init.headers } });
  if (response.headers.get('content-type')?.includes('problem+json') !== true) return response;
  throw new ErrorResponse(await response.json());
}

async function get<T>(path: string): Promise<T> {
  return (await ask(path, { signal: AbortSignal.timeout(5_000) })).json();
}

export async function report(): Promise<Report> {
  const [status, health, { why }] = await Promise.all([
    get<NodeStatus>('status'),
    get<HealthStatus>('health/detailed?latest=true'),
    get<{ why: string }>('why'),
  ]);
  return { status, health, why };
}

export async function change(path: string, body: object): Promise<void> {
  await ask(path, { method: 'POST', body: JSON.stringify(body) });
}

/** Recent events, then new ones, until the connection ends. */
export async function* events(after: string | undefined): AsyncGenerator<{ id: string; event: RaftEvent }> {
  const headers = after === undefined ? {} : { 'Last-Event-ID': after };
  const { body } = await ask('events?recent=50', { headers });
  if (body !== null) yield* readEvents(body);
}
