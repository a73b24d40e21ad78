import { setTimeout as delay } from 'node:timers/promises';
import { RaftError } from '@raft/core';
import type { Command } from 'commander';
import { ExitCode, exitCodeOf } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import { affectsData, commitIndexOf, obstacleOf } from '../restart-safety.js';
import type { Shell } from '../shell.js';
import { type Survey, survey } from '../survey.js';

/** Long enough for a member to load a large map. */
const defaultWaitMs = 600_000;
const pollMs = 250;

/** The errors of a member that is restarting. Any other, such as a wrong token, ends the wait. */
const transientCodes: readonly string[] = [
  'RAFT_CONNECTION_FAILED',
  'RAFT_NOT_STARTED',
  'RAFT_STOPPED',
  'RAFT_TIMEOUT',
];

type Poll = { readonly safe: Survey } | { readonly obstacle: string; readonly code: ExitCode };

/** Each call of the result checks the cluster once. */
function pollerOf(open: () => Invocation): () => Promise<Poll> {
  let invocation = open();
  let index: number | undefined;
  return async () => {
    try {
      const cluster = await survey(invocation);
      // Members must reach the previous poll's index, because under load they never all have the latest.
      const obstacle = obstacleOf(cluster, index ?? commitIndexOf(cluster));
      index = cluster.hasQuorum ? commitIndexOf(cluster) : undefined;
      if (obstacle === undefined) return { safe: cluster };
      return { obstacle, code: cluster.hasQuorum ? ExitCode.degraded : ExitCode.noQuorum };
    } catch (cause) {
      const error = RaftError.from(cause);
      if (!transientCodes.includes(error.code) && exitCodeOf(error) !== ExitCode.noQuorum) throw cause;
      // An invocation remembers that its connection could not be opened.
      [invocation, index] = [open(), undefined];
      return {
        obstacle: error.message,
        code: exitCodeOf(error) === ExitCode.noQuorum ? ExitCode.noQuorum : ExitCode.unreachable,
      };
    }
  };
}

function reportSafe({ io, print }: Invocation, { voters, quorumSize, leader, problems }: Survey): ExitCode {
  for (const { message, nextStep } of problems.filter(affectsData)) {
    io.noteLine(`warning: ${message}. Next: ${nextStep}`);
  }
  const keepsQuorum = voters > quorumSize;
  const text = keepsQuorum
    ? `safe to restart the next member; the leader is ${leader}`
    : 'all voters have caught up, but with fewer than three, writes pause while one restarts';
  print.one('wait', { leader, voters, keepsQuorum }, text);
  return ExitCode.healthy;
}

/** `raft wait`. */
export function addWaitCommand(program: Command, { io, act }: Shell): void {
  program
    .command('wait')
    .description(
      'wait until it is safe to restart the next member: all voters run and have caught up (up to --timeout, else 10 min)',
    )
    .action(
      act(async (_, command: Command) => {
        const invocation = Invocation.of(command, io);
        const hasTimeout = command.getOptionValueSourceWithGlobals('timeout') !== 'default';
        const deadline = performance.now() + (hasTimeout ? invocation.options.timeout : defaultWaitMs);
        const poll = pollerOf(() => Invocation.of(command, io));
        for (let noted = ''; ; await delay(pollMs)) {
          const outcome = await poll();
          if ('safe' in outcome) return reportSafe(invocation, outcome.safe);
          const { obstacle, code } = outcome;
          if (io.signal.aborted || performance.now() >= deadline) {
            io.noteLine(`not safe to restart another member: ${obstacle}. Run \`raft status\` for details`);
            return code;
          }
          // Figures change with every poll, and would flood a script's log.
          const kind = obstacle.replace(/\b\d+\b/g, '');
          if (kind !== noted) io.noteLine(`waiting: ${obstacle}`);
          noted = kind;
        }
      }),
    );
}
