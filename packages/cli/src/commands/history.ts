import { epochMsOf } from '@raft/base/helpers';
import { parseDuration } from '@raft/base/internal';
import { EntryType, type StoredEntry } from '@raft/core';
import { HistoryFiles } from '@raft/core/storage';
import type { EncryptionKey } from '@raft/security';
import { type Command, InvalidArgumentError } from 'commander';
import { backupKeyOption, backupKeysOf, readBackup } from '../backup-file.js';
import { ExitCode } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import { commandIn, versionChangeIn } from '../logged-command.js';
import { printable, type Terminal } from '../output/terminal.js';
import type { Shell } from '../shell.js';

const timeExample = 'a time with its zone, such as 2030-01-31T09:15:00Z';

/** NaN for a time without a zone, which would be another moment on a machine in another zone. */
function timeOf(text: string): number {
  try {
    return epochMsOf(Temporal.Instant.from(text));
  } catch {
    return Number.NaN;
  }
}

/** It is never a duration, because each member must restore the same moment. */
export function indexOrTime(text: string): number | Date {
  if (/^\d+$/.test(text) && Number.isSafeInteger(Number(text))) return Number(text);
  if (timeOf(text) > 0) return new Date(timeOf(text));
  throw new InvalidArgumentError(`It must be an index that raft history prints, or ${timeExample}.`);
}

function durationOrTime(text: string): number {
  const time = timeOf(text) || Date.now() - parseDuration(text, 's');
  if (Number.isFinite(time)) return time;
  throw new InvalidArgumentError(`It must be a duration such as 10m, or ${timeExample}.`);
}

export const historyIn = (path: string, keys: readonly EncryptionKey[], io: Terminal): Promise<HistoryFiles> =>
  HistoryFiles.open(path, (file) => readBackup(file, keys, { ...io, progress() {} }));

/** Undefined for an entry that is neither a command nor a new version of the application. */
function contentOf({ command, type, data }: StoredEntry): { machine?: string; command: string } | undefined {
  if (command !== null) {
    const { machine, text } = commandIn(command);
    return { ...(machine !== undefined && { machine }), command: text() };
  }
  const change = type === EntryType.control ? versionChangeIn(data) : undefined;
  return change === undefined ? undefined : { command: `(new version: ${JSON.stringify(change)})` };
}

export function addHistoryCommand(program: Command, { io, act }: Shell): void {
  program
    .command('history')
    .argument('<path>', 'backup.directory, or one of its history files')
    .option('--since <time>', 'a duration such as 10m, or a time with its zone', durationOrTime)
    .addOption(backupKeyOption())
    .description('print the index, time and content of each command, also of rejected ones; needs no cluster')
    .action(
      act(async (path: string, { since = 0 }: { since?: number }, command: Command) => {
        const { print } = Invocation.of(command, io);
        const history = await historyIn(path, await backupKeysOf(command, io.env), io);
        const stretches = await history.scan(since, (entry) => {
          const content = contentOf(entry);
          if (content === undefined) return io.signal.aborted;
          const time = new Date(entry.wallTime).toISOString();
          if (print.isStructured) print.item({ index: entry.index, time, ...content });
          else io.out(`${entry.index}  ${time}  ${printable(Object.values(content).join(' '))}\n`);
          return io.signal.aborted;
        });
        if (io.signal.aborted) throw new Error('interrupted: the list is incomplete');
        for (const problem of history.problems.values()) io.noteLine(problem);
        io.noteLine(`${since > 0 ? 'this part of the history' : 'the history'} has ${history.describe(stretches)}`);
        return history.problems.size === 0 ? ExitCode.healthy : ExitCode.degraded;
      }),
    );
}
