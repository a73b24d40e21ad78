import { once } from 'node:events';
import { createStorage } from '@raft/config';
import { KvStateMachine } from '@raft/kv';
import type { Command } from 'commander';
import { ExitCode } from '../exit-codes.js';
import { checkStoragePlace } from '../files.js';
import { Invocation } from '../invocation.js';
import { sourcesOf } from '../node-config.js';
import type { Shell } from '../shell.js';

/** A node in this process, with a replicated map as its state machine. */
export function addStartCommand(program: Command, { io, act }: Shell): void {
  program
    .command('start')
    .requiredOption('-c, --config <file>', 'the configuration file: see docs/reference/configuration.md')
    .option(
      '--join <host:port>',
      "the members' addresses, with commas or repeated; a node with empty storage joins their cluster",
      (place: string, earlier: string[] = []) => [...earlier, ...place.split(',')],
    )
    .description('run a node with a replicated map, until Ctrl-C; SIGHUP reloads the file')
    .action(
      act(async ({ config, join }: { config: string; join?: string[] }, command: Command) => {
        const invocation = Invocation.of(command, io);
        // The file may have changed after it was read, so a signal during the start is not dropped.
        let isReloadDue = false;
        let reload = (): void => {
          isReloadDue = true;
        };
        using _signal = onHangUp(() => reload());
        // The flag overrides the variable, as it does the file.
        const env = join === undefined ? io.env : { ...io.env, RAFT_JOIN: undefined };
        const sources = await sourcesOf(config, env, join && { join });
        const { dryRun } = invocation.options;
        // Loaded on demand, so that other commands start sooner.
        const { createMember } = await import('@raft/node/internal');
        const { node, guard, start } = await createMember(sources, {
          stateMachine: KvStateMachine.ownedByNode(),
          ...(!dryRun && { logTo: { write: io.note } }),
          env,
        });
        if (dryRun) {
          await node.stop();
          await guard.check();
          await checkStoragePlace(await createStorage(sources, { env }));
          invocation.isDry(`start ${node.nodeId}`);
          return ExitCode.healthy;
        }
        node.watchConfig();
        try {
          reload = (): void => void node.reload().catch(() => {});
          await start();
          if (isReloadDue) reload();
          invocation.print.data('started', { nodeId: node.nodeId, clusterId: node.config.cluster_id });
          const interrupted = io.signal.aborted ? undefined : once(io.signal, 'abort');
          // A failed node ends the process, so that its supervisor restarts it.
          await Promise.race([node.closed, interrupted]);
          return ExitCode.healthy;
        } finally {
          reload = (): void => {};
          await node.stop();
        }
      }),
    );
}

function onHangUp(listener: () => void): Disposable {
  process.on('SIGHUP', listener);
  return { [Symbol.dispose]: () => void process.off('SIGHUP', listener) };
}
