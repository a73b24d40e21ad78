import type { DiscoveredNode } from '@raft/core';
import type { Agents } from './agents.js';

/** Consul adds up to a sixteenth to the wait of a blocking query. */
export const withJitter = (waitMs: number): number => Math.ceil((waitMs * 17) / 16);

export const readRights = 'check that the token has service:read for the service, and node:read';

/** The address and port are fields of the service; everything else is in its metadata. */
export const idKey = 'node-id';

/** An entry of the response. Not validated yet, so every field is optional. */
export type HealthEntry = {
  readonly Node?: { readonly Address?: string } | null;
  readonly Service?: {
    readonly ID?: string;
    readonly Address?: string;
    readonly Port?: number;
    readonly Meta?: Record<string, string> | null;
    readonly ModifyIndex?: number;
  } | null;
  readonly Checks?: readonly ({ readonly CheckID?: string; readonly Status?: string } | null)[] | null;
} | null;

/** Whether the node or its agent has stopped reporting. Other checks of its machine say nothing about the node. */
export function isSuspected(entry: HealthEntry): boolean {
  const own = ['serfHealth', `service:${entry?.Service?.ID}`];
  const checks = Array.isArray(entry?.Checks) ? entry.Checks : [];
  return checks.some((check) => check?.Status === 'critical' && own.includes(check.CheckID));
}

/** Whether a service describes `self`, rather than another node or another process with its id. */
export function describes(self: DiscoveredNode, service: NonNullable<HealthEntry>['Service']): boolean {
  return service?.Meta?.[idKey] === self.id && service.Address === self.address && service.Port === self.port;
}

export const modifyIndexOf = (entry: HealthEntry): number => entry?.Service?.ModifyIndex ?? 0;

export interface Listing {
  readonly entries: readonly HealthEntry[];
  readonly index: string;
  /** Consul omits what a token may not read. Since 1.11 it says so in a header, unless there is no token. */
  readonly isFiltered: boolean;
}

/** The instances of a service. With `after`, a blocking query: waits until the index changes. */
export async function list(
  agents: Agents,
  service: string,
  signal: AbortSignal,
  after?: { readonly index: string; readonly waitMs: number },
): Promise<Listing> {
  const [{ headers }, entries] = await agents.call(
    async (consul, ctx, isFirstAttempt) => {
      const wait = after !== undefined && isFirstAttempt ? { index: after.index, wait: `${after.waitMs}ms` } : {};
      // Also return the response, whose headers carry the index.
      const whole = Object.assign(ctx, { includeResponse: true });
      // Without `passing`: a node whose checks fail may still be a member of a running cluster.
      const query = { service, ...wait, ctx: whole };
      return (await consul.health.service(query as never)) as [{ headers: Record<string, string> }, unknown];
    },
    signal,
    withJitter(after?.waitMs ?? 0),
  );
  if (!Array.isArray(entries)) throw new Error('its response is not a list of services');
  const isFiltered = headers['x-consul-results-filtered-by-acls'] === 'true';
  return { entries, index: headers['x-consul-index'] ?? '0', isFiltered };
}
