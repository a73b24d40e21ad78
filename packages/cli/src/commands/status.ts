import type { ClusterProblem, ClusterView } from '@raft/admin-http';
import { hasMachinesBesideMap, writeLatencyOf } from '@raft/admin-http/internal';
import { sizeText } from '@raft/base/internal';
import { forOperators } from '@raft/config/words';
import type { Command } from 'commander';
import { ExitCode } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import type { View } from '../output/printer.js';
import { quotaText } from '../output/sizes.js';
import { affectsData } from '../restart-safety.js';
import type { Shell } from '../shell.js';
import { type MemberRow, type Survey, survey, viewFrom } from '../survey.js';
import { repeated } from '../watch.js';

/** The entries that a member has not stored, or the committed ones that it has not applied. The two overlap. */
function lagOf({ lag, own }: MemberRow): number | null {
  const unapplied = own === null ? 0 : own.stats.commitIndex - own.stats.lastApplied;
  return unapplied > 0 ? Math.max(lag ?? 0, unapplied) : lag;
}

const memberView = {
  columns: {
    id: ({ id }: MemberRow) => id,
    role: ({ role }: MemberRow) => role,
    status: ({ own, state, status }: MemberRow) => own?.stats.status ?? state ?? status ?? 'unknown',
    term: ({ own }: MemberRow) => own?.stats.term,
    commit: ({ own }: MemberRow) => own?.stats.commitIndex,
    applied: ({ own }: MemberRow) => own?.stats.lastApplied,
    lag: lagOf,
  },
  wide: {
    address: ({ address, port }: MemberRow) => `${address}:${port}`,
    suffrage: ({ suffrage }: MemberRow) => suffrage,
    version: ({ version }: MemberRow) => version,
    url: ({ adminUrl }: MemberRow) => adminUrl,
    'ops/s': ({ own }: MemberRow) => own?.stats.operationsPerSecond.toFixed(1),
  },
};

/** Whether the cluster rejects writes, its map is so full that it may, or its members give different answers. */
function affectsRequests({ level, problems }: Pick<Survey, 'level' | 'problems'>): boolean {
  return level === 'critical' || problems.some(affectsData);
}

/** Whether the leader's disk or event loop has a finding. Both can delay any request, whichever member it is sent to. */
function hasSlowLeader({ members, leader }: ClusterView): boolean {
  const { checks = [], report } = members.find(({ id }) => id === leader) ?? {};
  return checks.some(({ name, level, isCustom }) => {
    if (level === 'healthy' || isCustom) return false;
    // Without synced writes, `storage` is always degraded, and says nothing about the disk.
    if (name === 'storage') return level === 'unhealthy' || report?.stats.syncWrites !== false;
    return name === 'event-loop';
  });
}

function codeOf(cluster: Survey): ExitCode {
  const { hasQuorum, rows, voters, availableVoters } = cluster;
  if (!hasQuorum) return ExitCode.noQuorum;
  if (affectsRequests(cluster)) return ExitCode.degraded;
  const isWarned = ({ own }: MemberRow) => own?.cluster.warnings?.some(({ level }) => level === 'degraded');
  const isMissing = ({ state, status, own }: MemberRow): boolean =>
    state === 'unreachable' || (own === null && status !== 'active' && status !== null);
  const isDegraded = rows.some(isWarned) || rows.some(isMissing) || (availableVoters ?? voters) < voters;
  return isDegraded ? ExitCode.degraded : ExitCode.healthy;
}

function hasVersions({ applicationVersion, rows }: Survey): boolean {
  return applicationVersion > 1 || rows.some((member) => (member.applicationVersion ?? 1) > 1);
}

const isBesideMap = ({ machines = [] }: Survey): boolean => hasMachinesBesideMap(machines.map(({ name }) => name));

/** Members' application versions get a column during a deploy. It comes last, so that the others keep their places. */
function viewOf(cluster: Survey, isWide: boolean): typeof memberView {
  const column = {
    [isBesideMap(cluster) ? 'map version' : 'app version']: ({ applicationVersion }: MemberRow) => applicationVersion,
  };
  if (isWide) return hasVersions(cluster) ? { ...memberView, wide: { ...memberView.wide, ...column } } : memberView;
  const versions = cluster.rows.map(({ applicationVersion }) => applicationVersion ?? cluster.applicationVersion);
  const isDeploying = versions.some((version) => version !== cluster.applicationVersion);
  return isDeploying ? { ...memberView, columns: { ...memberView.columns, ...column } } : memberView;
}

function machinesOn({ machines }: MemberRow): string | undefined {
  if (!machines) return undefined;
  const versions = Object.entries(machines).map(([name, version]) => `${name}=${version}`);
  return versions.join(',') || 'none';
}

/** Adds a column for a cluster that has state machines of its own. */
function withMachines(view: View<MemberRow>, { machines }: Survey, isWide: boolean): View<MemberRow> {
  if (machines === undefined) return view;
  const part = isWide ? 'wide' : 'columns';
  return { ...view, [part]: { ...view[part], machines: machinesOn } };
}

/** Adds a column if any member has a zone. It comes last, so that the others keep their places. */
function withZones(view: View<MemberRow>, { rows }: Survey, isWide: boolean): View<MemberRow> {
  if (rows.every(({ zone }) => zone === undefined)) return view;
  const part = isWide ? 'wide' : 'columns';
  return { ...view, [part]: { ...view[part], zone: ({ zone }: MemberRow) => zone } };
}

function machineLine({
  name,
  version,
  latestVersion,
  heldBackBy,
  bytes,
}: NonNullable<Survey['machines']>[number]): string {
  const size = bytes === undefined ? '' : `, about ${sizeText(bytes)}`;
  const state = `state machine ${name}: ${version === 0 ? 'not started' : `version ${version}${size}`}`;
  if (heldBackBy.length === 0) {
    return version === 0 ? `${state}; its first command starts version ${latestVersion}` : state;
  }
  return `${state}; version ${latestVersion} is held back by ${heldBackBy.join(', ')}. Next: deploy it there, or start the member`;
}

function summaryOf(cluster: Survey): string {
  const { leader, term, availableVoters, voters, quorumSize, hasQuorum } = cluster;
  if (!hasQuorum) return 'WITHOUT A QUORUM: nothing can be written, and this status may be stale';
  const version = `${isBesideMap(cluster) ? 'with the map at' : 'at application'} version ${cluster.applicationVersion}`;
  const led = `led by ${leader} in term ${term}${hasVersions(cluster) ? `, ${version}` : ''}`;
  if (availableVoters === null) return led;
  return `${led}; ${availableVoters} of ${voters} voters reachable, ${Math.max(0, availableVoters - quorumSize)} more may fail`;
}

/** The size of the state on the member that has applied the most; nothing if its state machine has no quota. */
function sizeOf(cluster: Survey): readonly string[] {
  const all = cluster.rows.flatMap(({ own }) => (own?.stats.quotaBytes === undefined ? [] : [own.stats]));
  const { stateBytes = 0, quotaBytes } = all.sort((a, b) => b.lastApplied - a.lastApplied)[0] ?? {};
  return quotaBytes === undefined
    ? []
    : [`the ${isBesideMap(cluster) ? 'map' : 'state'} takes ${quotaText(stateBytes, quotaBytes)}`];
}

function waitingLines({ rows, voters }: Survey): readonly string[] {
  const ids = rows.filter(({ waitsForVacancy }) => waitsForVacancy).map(({ id }) => id);
  if (ids.length === 0) return [];
  const limit = `the cluster has ${voters} voters, and autopilot.max_voters allows no more`;
  return [`waiting for a voter to leave or be removed: ${ids.join(', ')}, because ${limit}`];
}

/** An application's own check keeps its words. */
function worded(text: string, isCustom: boolean | undefined): string {
  return isCustom ? text : forOperators(text);
}

function lineOf({ message, nextStep, runbook, isCustom }: ClusterProblem): string {
  const manual = runbook === null ? '' : ` (docs/guides/operations.md#${runbook})`;
  return worded(`${message}${nextStep === null ? '' : `. Next: ${nextStep}`}${manual}`, isCustom);
}

/** The problems, then each member's warnings about the membership, one by one. */
function notesOf({ problems, membershipProblems, rows }: Survey): readonly string[] {
  const warnings = rows.flatMap(({ id, own }) =>
    (own?.cluster.warnings ?? []).map(({ level, message, nextStep }) => {
      return `${level === 'degraded' ? 'warning' : 'notice'} from ${id}: ${forOperators(`${message}: ${nextStep}`)}`;
    }),
  );
  return [...problems.filter((problem) => !membershipProblems.includes(problem)).map(lineOf), ...warnings];
}

/** The headline, the problems and the latency of writes. */
function healthNotesOf(view: ClusterView): readonly string[] {
  const latency = writeLatencyOf(view);
  const slow = latency?.unexplained;
  const measured = slow ? lineOf(slow) : (latency?.message ?? 'no recent writes, so their latency is unknown');
  return [`cluster ${view.clusterId}: ${view.headline}`, ...view.problems.map(lineOf), measured];
}

/** Commands that show the view of the whole cluster. */
export function addStatusCommands(program: Command, { io, act }: Shell): void {
  program
    .command('status')
    .description('show the status of the cluster, as each member reports it')
    .option('--watch [seconds]', 'refresh periodically')
    .action(
      act((options: { watch?: string | true }, command: Command) => {
        const invocation = Invocation.of(command, io);
        return repeated(invocation, options.watch, async () => {
          const cluster = await survey(invocation);
          const { rows, client } = cluster;
          io.noteLine(`cluster ${cluster.clusterId}: ${summaryOf(cluster)}`);
          if (!cluster.hasQuorum) io.noteLine(`${forOperators(await client.why())}`);
          const machines = (cluster.machines ?? []).map(machineLine);
          for (const note of [...sizeOf(cluster), ...machines, ...waitingLines(cluster), ...notesOf(cluster)]) {
            io.noteLine(note);
          }
          const isWide = invocation.print.format === 'wide';
          const view = withMachines(viewOf(cluster, isWide), cluster, isWide);
          invocation.print.rows('members', rows, withZones(view, cluster, isWide));
          if (rows.some(({ own, status, state }) => own === null && status === null && state === undefined)) {
            io.noteLine(
              'the leader knows the status of members that cannot be queried directly: pass its URL with --endpoint',
            );
          }
          return codeOf(cluster);
        });
      }),
    );
  program
    .command('members')
    .description('list the members of the cluster')
    .action(
      act(async (_, command: Command) => {
        const invocation = Invocation.of(command, io);
        const cluster = await survey(invocation);
        const isWide = invocation.print.format === 'wide';
        invocation.print.rows('members', cluster.rows, withZones(memberView, cluster, isWide));
        return ExitCode.healthy;
      }),
    );
  program
    .command('health')
    .description('show the health checks of the node, the problems of the cluster, and the latency of writes')
    .action(
      act(async (_, command: Command) => {
        const invocation = Invocation.of(command, io);
        const { client, status: node } = await invocation.anyNode();
        // First, because it runs the checks that the view then reports.
        const { checks, status } = await client.health();
        const view = await viewFrom(client);
        const own = view?.members.find(({ id }) => id === view.nodeId);
        invocation.print.rows('checks', own?.checks ?? checks, {
          columns: {
            check: ({ name }) => name,
            level: ({ level }) => level,
            message: ({ message, isCustom }) => worded(message, isCustom),
          },
          wide: {
            'next step': ({ nextStep, isCustom }) => nextStep && worded(nextStep, isCustom),
            ms: ({ durationMs }) => durationMs.toFixed(1),
          },
        });
        io.noteLine(`the node is ${status}`);
        if (view !== null) for (const note of healthNotesOf(view)) io.noteLine(note);
        if (!(view ?? node.cluster).hasQuorum) return ExitCode.noQuorum;
        if (view !== null && (affectsRequests(view) || hasSlowLeader(view))) return ExitCode.degraded;
        return status === 'healthy' ? ExitCode.healthy : ExitCode.degraded;
      }),
    );
}
