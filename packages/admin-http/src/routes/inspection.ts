import type { ServedNode } from '@raft/base';
import { type LogEntry, RaftError } from '@raft/base';
import { release15 } from '@raft/base/helpers';
import { leaderUrlOf } from '@raft/middleware';
import * as z from 'zod';
import { summaryOfEntry } from '../cluster/collector.js';
import { rewordedAdvice } from '../cluster/words.js';
import type { AdminApiOptions } from '../options.js';
import { memberHeader } from '../responses/forms.js';
import { operationRoute, type Route, route } from '../route.js';

function describeEntry(entry: LogEntry, node: ServedNode): unknown {
  return { ...summaryOfEntry(entry, node), clusterTime: entry.clusterTime, trace: entry.trace };
}

function missing(what: string, next: string): RaftError {
  return new RaftError('RAFT_NODE_NOT_FOUND', `this node has no ${what}; ${next}`);
}

/** Calls one of the options that only a node with a configuration file has. */
function withConfig(options: AdminApiOptions, name: 'config' | 'reload' | 'checkReload', verb: string): unknown {
  if (typeof options[name] === 'function') return options[name]();
  throw missing(`configuration to ${verb}`, 'it was not created from a configuration file');
}

export const inspectionRoutes: readonly Route[] = [
  operationRoute('GET /status', {
    summary: 'The node, its statistics, and the cluster as it sees it.',
    handle: ({ node, reword, isUser }) => {
      const { warnings: all, ...cluster } = node.clusterInfo();
      const stats = node.stats();
      // The size of the map counts the keys of others, and a warning can quote it.
      const { stateBytes: _, quotaBytes: __, ...withoutSize } = stats;
      const warnings = (isUser ? undefined : all)?.map((warning) => rewordedAdvice(warning, reword));
      const { nodeId, clusterId, state, role, term, leader, isLeader } = node;
      return {
        node: { nodeId, clusterId, state, role, term, leader, isLeader },
        stats: isUser ? withoutSize : stats,
        cluster: { ...cluster, ...(warnings && { warnings }) },
        release: release15.number,
        maxCommandBytes: node.maxCommandBytes,
        isEncrypted: node.isEncrypted,
      };
    },
  }),
  route('GET /leader', {
    role: 'read',
    allowsUsers: true,
    summary: 'The leader and the URL of its admin API; 503 while there is no leader.',
    handle: ({ node }) => {
      const { leader: leaderId, isLeader, term } = node;
      if (leaderId === null) throw new RaftError('RAFT_NO_LEADER', node.why());
      return { leaderId, leaderUrl: leaderUrlOf(node, ({ adminUrl }) => adminUrl), isLeader, term };
    },
  }),
  operationRoute('GET /nodes', {
    summary: 'The members and their status.',
    handle: ({ node }) => node.clusterInfo().nodes,
  }),
  route('GET /nodes/{id}', {
    role: 'read',
    summary: 'One member.',
    handle: ({ node, params }) => {
      const member = node.clusterInfo().nodes.find(({ id }) => id === params.id);
      if (member === undefined) throw new RaftError('RAFT_NODE_NOT_FOUND', `'${params.id}' is not a member`);
      return member;
    },
  }),
  operationRoute('GET /metrics', {
    summary: 'Metrics for Prometheus, in OpenMetrics when `Accept` asks for it; statistics with `?format=json`.',
    query: z.strictObject({ format: z.enum(['json', 'prometheus']).optional() }),
    handle: async ({ node, query, options, request }) => {
      if (query.format === 'json') return node.stats();
      const accept = request.headers.get('accept') ?? '';
      const page = typeof options.metrics === 'function' ? await options.metrics(accept) : undefined;
      if (page === undefined) {
        throw missing('metrics for Prometheus', 'instrument it with @raft/observability, or ask for ?format=json');
      }
      // The text has no mark at its end, so only the length shows that it was cut off.
      const length = String(Buffer.byteLength(page.body));
      const headers = { 'Content-Type': page.contentType, 'Content-Length': length, [memberHeader]: '1' };
      return new Response(page.body, { headers });
    },
  }),
  route('GET /log', {
    role: 'read',
    summary: "Entries of this node's log, without the commands in them.",
    query: z.strictObject({
      from: z.coerce.number().int().min(1).optional().describe('The first index. Default: the last entries.'),
      limit: z.coerce
        .number()
        .int()
        .min(1)
        .max(10_000)
        .optional()
        .describe('The maximum number of entries. Default 100.'),
    }),
    handle: async ({ node, query: { from, limit } }) => {
      const entries = await node.readLog({
        ...(from !== undefined && { from }),
        ...(limit !== undefined && { limit }),
      });
      return entries.map((entry) => describeEntry(entry, node));
    },
  }),
  route('GET /snapshots', {
    role: 'read',
    summary: 'The snapshot that this node would start from.',
    handle: ({ node }) => (node.latestSnapshot === null ? [] : [node.latestSnapshot]),
  }),
  operationRoute('GET /configuration', {
    summary: 'The current membership configuration, and the index of its entry.',
    handle: ({ node }) => node.configuration(),
  }),
  route('GET /config', {
    role: 'read',
    summary: 'How the node is configured, secrets masked.',
    handle: ({ options }) => withConfig(options, 'config', 'show'),
  }),
  operationRoute('POST /config/reload', {
    summary: 'Reloads the configuration, and applies all changes to live keys or none.',
    handle: async ({ options }) => (await withConfig(options, 'reload', 'reload')) ?? {},
  }),
  route('POST /config/check', {
    role: 'admin',
    summary: 'Reads the configuration and reports what a reload would do. Changes nothing.',
    handle: async ({ options }) => (await withConfig(options, 'checkReload', 'check')) ?? {},
  }),
  operationRoute('GET /events', {
    summary: 'Server-sent events; `Last-Event-ID` resumes after a broken connection.',
    query: z.strictObject({
      recent: z.coerce
        .number()
        .int()
        .min(1)
        .max(100)
        .optional()
        .describe('Starts with up to this many past events, and omits per-write events.'),
      follow: z.enum(['false']).optional().describe('With `recent`: ends after the past events.'),
    }),
    handle: ({ events, request, query: { recent, follow } }) => {
      const lastEventId = request.headers.get('last-event-id') ?? undefined;
      return events.open(
        { lastEventId, recent, follows: follow === undefined || recent === undefined },
        request.signal,
      );
    },
  }),
];
