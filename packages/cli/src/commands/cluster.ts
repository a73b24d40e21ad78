import { forOperators } from '@raft/config/words';
import type { Command } from 'commander';
import { ExitCode } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import { samplesOf } from '../output/samples.js';
import { printable } from '../output/terminal.js';
import type { Shell } from '../shell.js';
import { addStatusCommands } from './status.js';
import { addWaitCommand } from './wait.js';

/** Commands that show the state of the cluster. */
export function addClusterCommands(program: Command, shell: Shell): void {
  const { io, act } = shell;
  addStatusCommands(program, shell);
  addWaitCommand(program, shell);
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
            else {
              io.out(
                `${printable(`${new Date(timestamp).toISOString()}  ${nodeId}  ${type}  ${JSON.stringify(data)}`)}\n`,
              );
            }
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
