import type { AdminClient, NodeStatus } from '@raft/admin-http';
import { forOperators } from '@raft/config';
import type { NodeInfo } from '@raft/core';
import type { Command } from 'commander';
import { ExitCode } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import { samplesOf } from '../output/samples.js';
import { printable } from '../output/terminal.js';
import type { Shell } from '../shell.js';
import { repeated } from '../watch.js';

/** A member as the cluster reports it, with its own status. */
interface MemberRow extends NodeInfo {
  readonly own: NodeStatus | null;
}

const memberView = {
  columns: {
    id: ({ id }: MemberRow) => id,
    role: ({ role }: MemberRow) => role,
    status: ({ own, status }: MemberRow) => (own === null ? (status ?? 'unknown') : own.stats.status),
    term: ({ own }: MemberRow) => own?.stats.term,
    commit: ({ own }: MemberRow) => own?.stats.commitIndex,
    applied: ({ own }: MemberRow) => own?.stats.lastApplied,
    lag: ({ lag }: MemberRow) => lag,
  },
  wide: {
    address: ({ address, port }: MemberRow) => `${address}:${port}`,
    suffrage: ({ suffrage }: MemberRow) => suffrage,
    version: ({ version }: MemberRow) => version,
    url: ({ adminUrl }: MemberRow) => adminUrl,
    'ops/s': ({ own }: MemberRow) => own?.stats.operationsPerSecond.toFixed(1),
  },
};

/** Queries every member whose URL is known. One endpoint is enough to find them all. */
async function queryMembers(
  invocation: Invocation,
): Promise<{ readonly status: NodeStatus; readonly rows: readonly MemberRow[]; readonly client: AdminClient }> {
  const { status, client } = await invocation.anyNode();
  const leader = status.cluster.nodes.find(({ id }) => id === status.node.leader);
  const best = (leader === undefined ? null : await invocation.statusOf(leader)) ?? status;
  const rows = best.cluster.nodes.map(async (member) => {
    const own = member.id === status.node.nodeId ? status : await invocation.statusOf(member);
    return { ...member, own };
  });
  return { status: best, rows: await Promise.all(rows), client };
}

function codeOf({ cluster }: NodeStatus, rows: readonly MemberRow[]): ExitCode {
  if (!cluster.hasQuorum) return ExitCode.noQuorum;
  if (rows.some(({ own }) => own?.cluster.warnings?.some(({ level }) => level === 'degraded')))
    return ExitCode.degraded;
  const isReachable = ({ status, own }: MemberRow): boolean => own !== null || status === 'active' || status === null;
  return rows.every(isReachable) ? ExitCode.healthy : ExitCode.degraded;
}

function hasVersions({ applicationVersion = 1, nodes }: NodeStatus['cluster']): boolean {
  return applicationVersion > 1 || nodes.some((member) => (member.applicationVersion ?? 1) > 1);
}

/** Members' application versions get a column during a deploy. It comes last, so that the others keep their places. */
function viewOf({ cluster }: NodeStatus, isWide: boolean): typeof memberView {
  const column = { 'app version': ({ applicationVersion }: MemberRow) => applicationVersion };
  if (isWide) return hasVersions(cluster) ? { ...memberView, wide: { ...memberView.wide, ...column } } : memberView;
  const versions = cluster.nodes.map(({ applicationVersion }) => applicationVersion ?? cluster.applicationVersion);
  const isDeploying = versions.some((version) => version !== cluster.applicationVersion);
  return isDeploying ? { ...memberView, columns: { ...memberView.columns, ...column } } : memberView;
}

function summaryOf({ cluster }: NodeStatus): string {
  const { leader, term, healthyNodes, clusterSize, quorumSize, hasQuorum } = cluster;
  if (!hasQuorum) return 'WITHOUT A QUORUM: nothing can be written, and this status may be stale';
  const led = `led by ${leader} in term ${term}${hasVersions(cluster) ? `, at application version ${cluster.applicationVersion}` : ''}`;
  if (healthyNodes === null) return led;
  return `${led}; ${healthyNodes} of ${clusterSize} voters reachable, ${healthyNodes - quorumSize} more may fail`;
}

/** Commands that show the state of the cluster. */
export function addClusterCommands(program: Command, { io, act }: Shell): void {
  program
    .command('status')
    .description('show the status of the cluster, as each member reports it')
    .option('--watch [seconds]', 'refresh periodically')
    .action(
      act((options: { watch?: string | true }, command: Command) => {
        const invocation = Invocation.of(command, io);
        return repeated(invocation, options.watch, async () => {
          const { status, rows, client } = await queryMembers(invocation);
          io.noteLine(`cluster ${status.cluster.id}: ${summaryOf(status)}`);
          if (!status.cluster.hasQuorum) io.noteLine(`${forOperators(await client.why())}`);
          for (const { id, own } of rows) {
            for (const { level, message, nextStep } of own?.cluster.warnings ?? [])
              io.noteLine(
                `${level === 'degraded' ? 'warning' : 'notice'} from ${id}: ${forOperators(`${message}: ${nextStep}`)}`,
              );
          }
          invocation.print.rows('members', rows, viewOf(status, invocation.options.output === 'wide'));
          if (rows.some(({ own, status: reported }) => own === null && reported === null))
            io.noteLine(
              'the leader knows the status of members that cannot be queried directly: pass its URL with --endpoint',
            );
          return codeOf(status, rows);
        });
      }),
    );
  program
    .command('members')
    .description('list the members of the cluster')
    .action(
      act(async (_, command: Command) => {
        const invocation = Invocation.of(command, io);
        invocation.print.rows('members', (await queryMembers(invocation)).rows, memberView);
        return ExitCode.healthy;
      }),
    );
  program
    .command('health')
    .description('show the health checks of the node')
    .action(
      act(async (_, command: Command) => {
        const invocation = Invocation.of(command, io);
        const { client, status: node } = await invocation.anyNode();
        const { checks, status } = await client.health();
        invocation.print.rows('checks', checks, {
          columns: {
            check: ({ name }) => name,
            level: ({ level }) => level,
            message: ({ message }) => forOperators(message),
          },
          wide: {
            'next step': ({ nextStep }) => nextStep && forOperators(nextStep),
            ms: ({ durationMs }) => durationMs.toFixed(1),
          },
        });
        io.noteLine(`the node is ${status}`);
        if (!node.cluster.hasQuorum) return ExitCode.noQuorum;
        return status === 'healthy' ? ExitCode.healthy : ExitCode.degraded;
      }),
    );
  program
    .command('why')
    .description('explain why the node is not ready, is not the leader or rejects writes')
    .action(
      act(async (_, command: Command) => {
        const invocation = Invocation.of(command, io);
        const why = forOperators(await (await invocation.anyNode()).client.why());
        invocation.print.one('why', { why }, why);
        return ExitCode.healthy;
      }),
    );
  program
    .command('events')
    .description('show recent events of the node')
    .option('--follow', 'stream new events until Ctrl-C', false)
    .action(
      act(async ({ follow }: { follow: boolean }, command: Command) => {
        const invocation = Invocation.of(command, io);
        const { client } = await invocation.anyNode();
        const events = follow ? client.events(io.signal) : client.recentEvents();
        try {
          for await (const { type, nodeId, timestamp, data } of events) {
            if (invocation.print.isStructured) invocation.print.item({ type, nodeId, timestamp, data });
            else
              io.out(
                `${printable(`${new Date(timestamp).toISOString()}  ${nodeId}  ${type}  ${JSON.stringify(data)}`)}\n`,
              );
          }
        } catch (error) {
          // Ctrl-C is the normal way to stop.
          if (!io.signal.aborted) throw error;
        }
        return ExitCode.healthy;
      }),
    );
  program
    .command('metrics')
    .description('print the metrics of the node in Prometheus format, or as samples with -o json')
    .action(
      act(async (_, command: Command) => {
        const invocation = Invocation.of(command, io);
        const page = await (await invocation.anyNode()).client.metrics();
        if (!invocation.print.data('metrics', samplesOf(page))) io.out(page);
        return ExitCode.healthy;
      }),
    );
}
