import type { Command } from 'commander';
import { devCluster, endpointOf, etcdUrlOf, withEtcd } from '../dev/cluster.js';
import { ExitCode } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import { type LaunchFlags, upTo, withLaunchFlags } from '../launcher/flags.js';
import { launch, limits } from '../launcher/launch.js';
import type { Shell } from '../shell.js';

/** Runs a local cluster for development. */
export function addDevCommand(program: Command, { io, act }: Shell): void {
  const ports = `the admin API on BASE, BASE + 1, …, Raft on BASE + 100, … (default: ${devCluster.defaultBase})`;
  withLaunchFlags(program.command('dev'), { port: ports, data: 'a temporary folder' })
    .description('run a local cluster with a replicated map, on loopback, until Ctrl-C')
    .option('--etcd <port>', "also serve etcd's protocol, on PORT, PORT + 1, …", upTo(limits.base))
    .action(
      act(async ({ nodes, port, etcd, data, fresh, check }: LaunchFlags & { etcd?: number }, command: Command) => {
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
        if (check) {
          print.data('results', [
            { pass: outcome === 'done', text: 'a write through one node is read through another' },
          ]);
        }
        // An interrupted check has not passed.
        const isFine = outcome === 'done' || (outcome === 'interrupted' && !check);
        return isFine ? ExitCode.healthy : ExitCode.error;
      }),
    );
}
