import { forOperators } from '@raft/config/words';
import { EntryType, RaftNode, type Storage, type StoredEntry, type StoredNode } from '@raft/core';
import type { Command } from 'commander';
import { wholeNumber } from '../arguments.js';
import { ExitCode } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import { noteLeftFiles } from '../left-files.js';
import { commandIn, versionsIn } from '../logged-command.js';
import type { Shell } from '../shell.js';
import { configFlag, configHelp, stoppedStorage } from '../stopped-member.js';

interface WithConfig {
  readonly config?: string;
}

interface DumpOptions extends WithConfig {
  readonly from?: number;
  readonly limit?: number;
  readonly commands?: boolean;
}

const typeNames = new Map(Object.entries(EntryType).map(([name, value]) => [value, name]));

/** The existing storage of a stopped node. */
async function stored(
  invocation: Invocation,
  config: string | undefined,
): Promise<{ readonly storage: Storage } & Disposable> {
  const configured = await stoppedStorage(invocation, config);
  return { storage: configured.storage, ...noteLeftFiles(configured, invocation.io) };
}

/** The problems of a storage, one sentence each. */
export function problemsOf({ damaged, lostUpTo, lastIndex, nodeId }: StoredNode): string[] {
  if (nodeId === null && damaged.length === 0) return ['the storage holds no node data'];
  const records = damaged.map((name) => `damaged: ${name}`);
  if (lostUpTo === null) return records;
  return [...records, `the log can be read up to entry ${lastIndex}, but extended to entry ${lostUpTo}`];
}

/** Formats an entry. Commands may be confidential, so they are included only on request. */
function shown({ command, configuration, session, ...entry }: StoredEntry, withCommands: boolean) {
  const { index, term, type, data, wallTime, trace } = entry;
  const { text, ...name } = command === null ? { text: undefined } : commandIn(command);
  return {
    index,
    term,
    type: typeNames.get(type) ?? type,
    bytes: data.length,
    time: wallTime > 0 ? new Date(wallTime).toISOString() : null,
    ...(trace !== '' && { trace }),
    ...(session !== null && { session: `${session.id}#${session.sequence}` }),
    ...(configuration !== null && { voters: configuration.voters, learners: configuration.learners }),
    ...(type === EntryType.control && versionsIn(data)),
    ...name,
    ...(withCommands && text !== undefined && { command: text() }),
  };
}

/** Read-only commands for the log of a stopped node. */
export function addLogCommands(program: Command, { io, act }: Shell): void {
  const log = program.command('log').description('inspect the log of a stopped node (read-only)');
  const configured = (name: string): Command => log.command(name).option(configFlag, configHelp);
  configured('inspect')
    .description('show the node identity, log range, snapshot and members')
    .action(
      act(async ({ config }: WithConfig, command: Command) => {
        const invocation = Invocation.of(command, io);
        using store = await stored(invocation, config);
        const found = await RaftNode.inspect(store.storage);
        const { configuration, snapshot, damaged, externalState, ...others } = found;
        const { voters, learners } = configuration;
        invocation.print.one('log', {
          ...others,
          snapshotIndex: snapshot?.index ?? null,
          snapshotBytes: snapshot?.size ?? null,
          ...(externalState && { externalState: externalState.note }),
          voters: voters.join(' '),
          learners: learners.join(' '),
          damaged: damaged.join(', '),
        });
        return problemsOf(found).length === 0 ? ExitCode.healthy : ExitCode.degraded;
      }),
    );
  configured('verify')
    .description('verify every record of the log and the snapshot')
    .action(
      act(async ({ config }: WithConfig, command: Command) => {
        const invocation = Invocation.of(command, io);
        using store = await stored(invocation, config);
        const found = await RaftNode.inspect(store.storage);
        const problems = problemsOf(found);
        const { firstIndex, lastIndex, snapshot, externalState } = found;
        const ofSnapshot = externalState
          ? `the checkpoint is intact, but the state was not checked: ${externalState.note}`
          : `the snapshot of entry ${snapshot?.index} is intact`;
        const intact = [
          `entries ${firstIndex} to ${lastIndex} are intact and contiguous`,
          snapshot === null ? 'there is no snapshot' : ofSnapshot,
        ];
        const pass = problems.length === 0;
        const results = (pass ? intact : problems).map((text) => ({ pass, text: forOperators(text) }));
        return invocation.print.checks(results) ? ExitCode.healthy : ExitCode.degraded;
      }),
    );
  configured('dump')
    .option('--from <index>', 'the first entry', wholeNumber)
    .option('--limit <count>', 'the maximum number of entries', wholeNumber)
    .option('--commands', 'include the command payloads')
    .description('print one line of JSON for each entry')
    .action(
      act(async ({ config, from, limit, commands = false }: DumpOptions, command: Command) => {
        const range = { ...(from !== undefined && { from }), ...(limit !== undefined && { limit }) };
        const invocation = Invocation.of(command, io);
        using store = await stored(invocation, config);
        for await (const entry of RaftNode.readStoredLog(store.storage, range)) {
          if (io.signal.aborted) throw new Error('interrupted: the dump is incomplete');
          invocation.print.item(shown(entry, commands));
        }
        return ExitCode.healthy;
      }),
    );
}
