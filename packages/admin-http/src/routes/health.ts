import type { ServedNode } from '@raft/base';
import type { HealthStatus } from '@raft/core';
import * as z from 'zod';
import { rewordedAdvice } from '../cluster/words.js';
import { operationRoute, type Route, route } from '../route.js';
import { ReadCheck } from './read-check.js';

interface Check {
  readonly name: string;
  readonly ok: boolean;
  readonly message: string;
  readonly isCustom?: boolean;
}

const readChecks = new WeakMap<ServedNode, ReadCheck>();

const hasLeader = (node: ServedNode): boolean => node.leader !== null && (!node.isLeader || node.stats().hasQuorum);

/** A lag in entries would not do: a thousand small ones take a moment, and a hundred large ones can take a minute. */
async function appliedCheck(node: ServedNode): Promise<Check> {
  const reads = readChecks.get(node) ?? new ReadCheck(node);
  readChecks.set(node, reads);
  if (!hasLeader(node)) {
    reads.reset();
    return { name: 'applied', ok: true, message: 'not checked without a leader' };
  }
  const failure = await reads.failure();
  return { name: 'applied', ok: failure === null, message: failure ?? 'the last linearizable read succeeded' };
}

async function readiness(node: ServedNode, excluded: readonly string[]): Promise<readonly Check[]> {
  const applied = excluded.includes('applied') ? [] : [await appliedCheck(node)];
  const isLed = hasLeader(node);
  const isMember = node.clusterInfo().nodes.some(({ id }) => id === node.nodeId);
  const { checks } = node.health();
  const storage = checks.find(({ name }) => name === 'storage');
  // Only a member that runs in a thread beside its application has this check.
  const host = checks.filter(({ name }) => name === 'host');
  return [
    { name: 'running', ok: node.state === 'running', message: `the node is ${node.state}` },
    { name: 'leader', ok: isLed, message: isLed ? `${node.leader} is the leader` : node.why() },
    ...applied,
    { name: 'member', ok: isMember, message: isMember ? 'the node is a member' : node.why() },
    { ...storage, name: 'storage', ok: storage?.healthy ?? true, message: storage?.message ?? 'not checked yet' },
    ...host.map((check) => ({ ...check, ok: check.healthy })),
  ].filter(({ name }) => !excluded.includes(name));
}

function probe(checks: readonly Check[], verbose: boolean): Response {
  const ok = checks.every((check) => check.ok);
  const lines = checks.map(({ name, ok: isOk, message }) => {
    // Messages quote users' text, and this response goes to terminals.
    return `[${isOk ? '+' : '-'}] ${name}: ${message.replace(/\p{Cc}/gu, ' ')}`;
  });
  const text = verbose || !ok ? [...lines, ok ? 'ok' : 'not ready'].join('\n') : 'ok';
  const headers = { 'Content-Type': 'text/plain; charset=utf-8', 'Cache-Control': 'no-store' };
  return new Response(`${text}\n`, { status: ok ? 200 : 503, headers });
}

const probeQuery = z.strictObject({
  verbose: z.string().optional().describe('Lists the checks even when all pass.'),
  exclude: z.string().optional().describe('Checks to leave out, separated by commas.'),
});

function toResponse(status: HealthStatus, body: unknown): Response {
  return Response.json(body, { status: status.healthy ? 200 : 503 });
}

export const healthRoutes: readonly Route[] = [
  route('GET /livez', {
    role: null,
    summary: 'Liveness. Never fails because other nodes are unreachable: a restart would not help.',
    query: probeQuery,
    handle: ({ node, query, reword }) => {
      const isAlive = node.state !== 'failed' && node.state !== 'stopped';
      const message = node.failure?.message ?? `the node is ${node.state}`;
      return probe([{ name: 'node', ok: isAlive, message: reword(message) }], query.verbose !== undefined);
    },
  }),
  route('GET /readyz', {
    role: null,
    summary: 'Readiness: a leader is known, the state is up to date, the storage works.',
    query: probeQuery,
    handle: async ({ node, query, reword }) => {
      const checks = await readiness(node, query.exclude?.split(',') ?? []);
      const shown = checks.map((check) => rewordedAdvice(check, reword));
      return probe(shown, query.verbose !== undefined);
    },
  }),
  route('GET /health', {
    role: null,
    summary: 'The health of the node in one word; 503 when it is unhealthy.',
    handle: ({ node }) => {
      const status = node.health();
      return toResponse(status, { healthy: status.healthy, status: status.status });
    },
  }),
  operationRoute('GET /health/detailed', {
    summary: 'Every check with its result, duration and next step.',
    query: z.strictObject({
      latest: z.enum(['true']).optional().describe('Returns the results of the last run, without running the checks.'),
    }),
    handle: async ({ node, query, reword }) => {
      const status = query.latest === undefined ? await node.healthCheck() : node.health();
      const checks = status.checks.map((check) => rewordedAdvice(check, reword));
      return toResponse(status, { ...status, checks });
    },
  }),
  operationRoute('GET /why', {
    summary: 'Why this node is not ready, is not the leader or rejects writes, in a sentence with the next step.',
    handle: ({ node, reword }) => ({ why: reword(node.why()) }),
  }),
];
