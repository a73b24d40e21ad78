import { type Command, InvalidArgumentError } from 'commander';
import { devCluster, endpointOf, etcdUrlOf, withEtcd } from '../dev/cluster.js';
import { ExitCode } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import { launch, limits } from '../launcher/launch.js';
import type { Shell } from '../shell.js';

interface DevFlags {
  readonly nodes?: number;
  readonly port?: number;
  readonly etcd?: number;
  readonly data?: string;
  readonly fresh: boolean;
  readonly check: boolean;
}

function upTo(max: number): (text: string) => number {
  return (text) => {
    if (/^[1-9]\d*$/.test(text) && Number(text) <= max) return Number(text);
    throw new InvalidArgumentError(`It must be a whole number from 1 to ${max}.`);
  };
}

function folder(text: string): string {
  // An unset shell variable, or a forgotten value that would swallow the next flag.
  if (text === '' || text.startsWith('-')) throw new InvalidArgumentError('It must be the path of a folder.');
  return text;
}

/** Runs a local cluster for development. */
export function addDevCommand(program: Command, { io, act }: Shell): void {
  const ports = `the admin API on BASE, BASE + 1, …, Raft on BASE + 100, … (default: ${devCluster.defaultBase})`;
  program
    .command('dev')
    .description('run a local cluster with a replicated map, on loopback, until Ctrl-C')
    .option('--nodes <count>', `1 to ${limits.nodes} (default: 3)`, upTo(limits.nodes))
    .option('--port <base>', ports, upTo(limits.base))
    .option('--etcd <port>', "also serve etcd's protocol, on PORT, PORT + 1, …", upTo(limits.base))
    .option('--data <dir>', 'keep the data here between runs (default: a temporary folder)', folder)
    .option('--fresh', 'delete the data in --data first', false)
    .option('--check', 'start, write through one node, read through another, and stop', false)
    .action(
      act(async ({ nodes, port, etcd, data, fresh, check }: DevFlags, command: Command) => {
        const invocation = Invocation.of(command, io);
        if (invocation.isDry(`start a local cluster on ${data ?? 'temporary data'}`)) return ExitCode.healthy;
        const { print } = invocation;
        const kind = etcd === undefined ? devCluster : withEtcd(etcd);
        const describe: typeof kind.describe = (running) => {
          const members = running.cluster.members.map((one, i) => ({
            id: one.id,
            endpoint: endpointOf(one),
            ...(etcd !== undefined && { etcd: etcdUrlOf(one, etcd + i) }),
            pid: one.pid,
            log: one.files.log,
          }));
          return print.data('cluster', { leader: running.leader.id, members }) ? '' : kind.describe(running);
        };
        // Progress messages are not part of the data.
        const terminal = print.isStructured ? { ...io, out: io.note } : io;
        const outcome = await launch({ ...kind, describe }, { nodes, base: port, data, fresh, check }, terminal);
        if (check)
          print.data('results', [
            { pass: outcome === 'done', text: 'a write through one node is read through another' },
          ]);
        // An interrupted check has not passed.
        const isFine = outcome === 'done' || (outcome === 'interrupted' && !check);
        return isFine ? ExitCode.healthy : ExitCode.error;
      }),
    );
}
