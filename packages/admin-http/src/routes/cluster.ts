import type { ServedNode } from '@raft/base';
import { RaftError } from '@raft/base';
import { queryFailure } from '@raft/base/internal';
import * as z from 'zod';
import { credentialsOf } from '../http/caller.js';
import { type Route, route } from '../route.js';

/** How long `POST /watch` waits for an event. */
const watchWaitMs = 2_000;

/** Whether each node runs the map. A state machine never changes, so it is asked once. */
const runsMap = new WeakMap<ServedNode, boolean>();

async function hasMap(node: ServedNode): Promise<boolean> {
  if (!runsMap.has(node)) runsMap.set(node, await answersAsMap(node));
  return runsMap.get(node)!;
}

/** Throws while the node cannot tell, as during its start. */
async function answersAsMap(node: ServedNode): Promise<boolean> {
  const wasRunning = node.state === 'running';
  try {
    const { value } = await node.read({ type: 'history' } as never, { consistency: 'local' });
    return typeof Object(value).oldestRevision === 'number';
  } catch (error) {
    if (!wasRunning || node.state !== 'running' || RaftError.from(error).retryable) throw error;
    return false;
  }
}

export const clusterRoutes: readonly Route[] = [
  route('GET /cluster', {
    role: 'monitor',
    summary: 'The whole cluster from the reports of its members, with a headline and its problems. Needs no leader.',
    handle: ({ collector }) => collector.view(),
  }),
  route('GET /cluster/history', {
    role: 'read',
    summary: "Rates, latency and lag of the last 15 minutes, and the members' events as sentences.",
    handle: ({ collector }) => collector.history(),
  }),
  route('GET /cluster/log/{id}', {
    role: 'read',
    summary:
      "The last entries of any member's log, without their commands; null for a non-member, or one that does not report them.",
    handle: ({ collector, params }) => collector.logTail(params.id ?? ''),
  }),
  route('GET /map', {
    role: 'read',
    allowsUsers: true,
    summary: 'Whether the state machine answers the queries of `@raft/kv`. Fails until the node has started.',
    handle: async ({ node }) => ({ available: await hasMap(node) }),
  }),
  route('POST /watch', {
    role: 'read',
    allowsUsers: true,
    summary: "The next events of the state machine's watch, or none after 2 seconds. Continue from `index` + 1.",
    body: z.strictObject({
      query: z.unknown().optional().describe('What to watch: any JSON value.'),
      from: z.number().int().min(0).optional().describe('The first log index. Default: the next.'),
    }),
    handle: async ({ calls, body: { query, from }, limits: { signal } }) => {
      const options = { signal, progressIntervalMs: watchWaitMs, ...(from !== undefined && { from }) };
      try {
        for await (const batch of calls.watch(query, options)) return batch;
      } catch (error) {
        throw queryFailure(error, signal);
      }
      return null;
    },
  }),
  route('GET /access', {
    role: null,
    summary:
      "The caller's name and role. The role is null, with the reason, for wrong credentials and for a user of the map, who is marked as such.",
    handle: async ({ identities, request, caller }) => {
      if (identities === undefined) return { name: null, role: 'admin', reason: null };
      try {
        const credentials = credentialsOf(request.headers, caller);
        await identities.prepare(credentials);
        const { name, role } = identities.authorize(credentials, 'GET /access', 'read', true);
        if (role !== 'user') return { name, role, reason: null };
        const reason = `'${name}' is a user, which may only use its keys of the map. The view of the cluster needs the role read`;
        return { name, role: null, reason, isUser: true };
      } catch (error) {
        const { code, message } = RaftError.from(error);
        if (code !== 'RAFT_UNAUTHENTICATED') throw error;
        return { name: null, role: null, reason: message };
      }
    },
  }),
];
