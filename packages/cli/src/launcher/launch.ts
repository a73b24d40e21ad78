import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Io } from '../io.js';
import { type DataFolder, openDataFolder } from './data-folder.js';
import { watchInterruption } from './interruption.js';
import type { MemberProcess } from './member-process.js';
import { busyPorts, freeBaseFor, type Layout, type MemberConfig } from './members.js';
import type { ProcessCluster, ProcessClusterOptions } from './process-cluster.js';
import { messageOf } from './report.js';

/** The highest values of `--nodes` and `--port`. */
export const limits = { nodes: 9, base: 65_000 } as const;
const defaultNodes = 3;
const pollMs = 2_000;

/** A cluster that has passed its check. */
export interface Running<Cluster> {
  readonly cluster: Cluster;
  readonly leader: MemberProcess;
  /** Whether its data is that of an earlier run. */
  readonly existed: boolean;
  /** What was checked, as a sentence. */
  readonly checked: string;
}

/** What differs between the commands that share this launcher. */
export interface ClusterKind<Cluster extends ProcessCluster> {
  /** Marks its data folders. */
  readonly format: string;
  readonly defaultBase: number;
  readonly layout: Layout;
  create(options: ProcessClusterOptions): Cluster;
  /** Writes `value` through `writer`, and returns what `reader` then reads. */
  writeAndRead(writer: MemberProcess, reader: MemberProcess, value: string, signal: AbortSignal): Promise<unknown>;
  /** The text to print once the cluster serves. */
  describe(running: Running<Cluster>): string | Promise<string>;
}

export interface LaunchOptions {
  /** Undefined: a temporary folder that is removed at the end. */
  readonly data: string | undefined;
  /** Delete the data first. */
  readonly fresh: boolean;
  /** Undefined, like `nodes`: that of the existing data, or the default. */
  readonly base: number | undefined;
  readonly nodes: number | undefined;
  /** Stop after the first write and read. */
  readonly check: boolean;
}

type Terminal = Pick<Io, 'out' | 'note'> & Partial<Pick<Io, 'signal'>>;

/** Runs a cluster on this machine until Ctrl-C. Prints what goes wrong, and leaves no process behind. */
export async function launch<Cluster extends ProcessCluster>(
  kind: ClusterKind<Cluster>,
  options: LaunchOptions,
  terminal: Terminal,
): Promise<'done' | 'failed' | 'interrupted'> {
  const interruption = watchInterruption();
  const signal = AbortSignal.any([interruption.signal, ...(terminal.signal === undefined ? [] : [terminal.signal])]);
  let temporary: string | undefined;
  let folder: DataFolder | undefined;
  try {
    let path = options.data;
    if (path === undefined) {
      temporary = await mkdtemp(join(tmpdir(), 'raft-dev-'));
      path = temporary;
    }
    folder = await open(kind, path, options);
    await serve(kind, folder, options.check, { ...terminal, signal });
    terminal.out(temporary === undefined ? 'stopped; the data is kept\n' : 'stopped; the temporary data is removed\n');
    return 'done';
  } catch (error) {
    terminal.note(signal.aborted ? 'interrupted before the cluster was ready\n' : `${messageOf(error)}\n`);
    return signal.aborted ? 'interrupted' : 'failed';
  } finally {
    await folder?.release();
    if (temporary !== undefined) await rm(temporary, { recursive: true, force: true });
    interruption.release();
  }
}

async function open(
  { format, layout, defaultBase }: ClusterKind<ProcessCluster>,
  path: string,
  { data, fresh, base, nodes, check }: LaunchOptions,
): Promise<DataFolder> {
  const count = nodes ?? defaultNodes;
  // A check with temporary data needs no known ports, so it can run beside another cluster.
  const newBase = base ?? (check && data === undefined ? await freeBaseFor(layout, count) : defaultBase);
  return openDataFolder({
    path,
    format,
    fresh,
    async chooseMembers(existing) {
      if (existing === undefined) return requireFreePorts(layout(count, newBase), fresh);
      const itsBase = (existing[0]?.raftPort ?? 0) - (layout(1, 0)[0]?.raftPort ?? 0);
      if ((base ?? itsBase) === itsBase && (nodes ?? existing.length) === existing.length) {
        return requireFreePorts(existing, true);
      }
      throw new Error(
        `the data in ${path} belongs to ${nodeCount(existing.length)} at --port ${itsBase}, which is part of what they ` +
          'replicate. Start without --port and --nodes, or use other data with --data DIR. --fresh deletes this data',
      );
    },
  });
}

async function requireFreePorts(
  members: readonly MemberConfig[],
  mayHaveRun: boolean,
): Promise<readonly MemberConfig[]> {
  const busy = await busyPorts(members);
  if (busy.length === 0) return members;
  const ports = busy.length === 1 ? `port ${busy[0]} is` : `ports ${busy.join(', ')} are`;
  if (mayHaveRun) {
    throw new Error(
      `${ports} in use. A node that you have started by hand outlives its cluster: stop it in its own terminal. ` +
        'If none runs, free the ports, or start a new cluster with --data DIR --port BASE',
    );
  }
  throw new Error(
    `${ports} in use by another program. Stop it, or start a new cluster on other ports with --port BASE`,
  );
}

async function serve<Cluster extends ProcessCluster>(
  kind: ClusterKind<Cluster>,
  { path, clusterId, members, existed }: DataFolder,
  check: boolean,
  { out, note, signal }: Required<Terminal>,
): Promise<void> {
  signal.throwIfAborted();
  const { promise: ending, resolve } = Promise.withResolvers<void>();
  const wake = (): void => resolve();
  signal.addEventListener('abort', wake);
  let reporting = Promise.resolve();
  const cluster = kind.create({
    folder: path,
    clusterId,
    members,
    onUnexpectedExit: (member, reason) => {
      // One at a time, because a check of a port listens on it for a moment.
      reporting = reporting.then(async () => {
        const left = await runningBesides(member, cluster);
        note(lossReport(cluster, member, reason, left));
        if (left === 0) wake();
      });
    },
  });
  try {
    out(`starting ${nodeCount(members.length)} on ${path} …\n`);
    await Promise.race([cluster.start(signal), ending]);
    signal.throwIfAborted();
    const leader = await cluster.leader({ signal });
    const checked = await checkWrite(kind, cluster, signal);
    if (check) {
      out(`ok: ${checked}\n`);
      return;
    }
    out(await kind.describe({ cluster, leader, existed, checked }));
    // A node that was started by hand is no child: it neither keeps this process alive, nor reports its end.
    const poll = setInterval(() => {
      reporting = reporting.then(async () => {
        if (cluster.running.length === 0 && (await runningBesides(undefined, cluster)) === 0) wake();
      });
    }, pollMs);
    await ending.finally(() => clearInterval(poll));
    if (!signal.aborted) throw new Error('no node is left');
    out(`\nstopping ${nodeCount(cluster.running.length)} …\n`);
  } finally {
    await cluster.stop();
  }
}

async function checkWrite(
  kind: ClusterKind<ProcessCluster>,
  { members }: ProcessCluster,
  signal: AbortSignal,
): Promise<string> {
  const writer = members[0]!;
  const reader = members.at(-1)!;
  const value = `written through ${writer.id} at ${new Date().toISOString()}`;
  const read = await kind.writeAndRead(writer, reader, value, signal);
  if (read !== value) throw new Error(`${reader.id} answered ${JSON.stringify(read)}, not '${value}'`);
  return `a key written through ${writer.id} was read through ${reader.id}`;
}

function nodeCount(count: number): string {
  return count === 1 ? '1 node' : `${count} nodes`;
}

/** Counts the other nodes that run. One that was started again by hand is no child of this process, but holds its ports. */
async function runningBesides(lost: MemberProcess | undefined, { running, members }: ProcessCluster): Promise<number> {
  const others = members.filter((member) => member !== lost && !running.includes(member));
  const busy = await Promise.all(others.map(({ member }) => busyPorts([member]).catch(() => [])));
  return running.length + busy.filter((ports) => ports.length > 0).length;
}

function lossReport({ quorum, members }: ProcessCluster, lost: MemberProcess, reason: string, left: number): string {
  const outlook =
    left >= quorum
      ? `${left} of ${members.length} nodes are left, which is a quorum: they go on serving`
      : `${left} of ${members.length} nodes are left, and ${quorum} are needed: nothing is written, and only ` +
        'local reads are answered, until more of them run';
  const restart = left === 0 ? '' : `  to start it again, run this in another terminal:\n    ${lost.command}\n`;
  return `${lost.id} has ended: ${reason}\n  its log: ${lost.files.log}\n  ${outlook}\n${restart}`;
}
