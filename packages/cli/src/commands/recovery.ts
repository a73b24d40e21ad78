import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { invalidArgument } from '@raft/base/helpers';
import type { ConfiguredStorage } from '@raft/config';
import { forOperators } from '@raft/config/words';
import { memoryStorage, RaftNode } from '@raft/core';
import type { EncryptionKey } from '@raft/security';
import { type Command, Option } from 'commander';
import { backupKeyOption, backupKeysOf, readBackup } from '../backup-file.js';
import { ExitCode } from '../exit-codes.js';
import { checkStoragePlace } from '../files.js';
import { nameOfInput } from '../input.js';
import { Invocation } from '../invocation.js';
import { noteLeftFiles } from '../left-files.js';
import { storageOf } from '../node-config.js';
import type { Terminal } from '../output/terminal.js';
import { date } from '../output/times.js';
import { regularFile } from '../pipes.js';
import { markRestored } from '../restore-marker.js';
import type { Shell } from '../shell.js';
import { configFlag, configHelp, dirOf, stoppedStorage, storageFor } from '../stopped-member.js';
import { addBackupCommands } from './backup.js';
import { addHistoryCommand, historyIn, indexOrTime } from './history.js';

interface WithConfig {
  readonly config?: string;
  readonly id?: string;
}

interface RestoreFlags extends WithConfig {
  readonly alone?: boolean;
  readonly before?: number | Date;
}

const othersRestore =
  'Restore the same backup on its peers, or start them empty, with join or the registry. If all members have only join, restore the first of that list with --alone, or none starts';
const othersJoin =
  'It leads a new cluster: give every other member join with its address, also one that has peers, and restore none of them with --alone';

/** The same command, repeated on every member, would otherwise make a cluster of each. */
function requireNoOthers({ config, reachedAt: { address, port } }: ConfiguredStorage): void {
  const { node_id: id, peers, join, discovery } = config;
  if (peers.some((peer) => peer.id !== id) || discovery.type !== 'static') {
    throw invalidArgument(
      `${id} finds the other members by itself, and agrees with them which one starts: leave out --alone`,
    );
  }
  const [first] = join;
  if (first === undefined || first.replace(/[[\]]/g, '') === `${address}:${port}`) return;
  throw invalidArgument(
    `--alone is for the member that comes first in join, at ${first}: leave out --alone. If ${id} is to start the cluster, put its own address first`,
  );
}

/** The history file to restore. Undefined without `before`, when `path` must be a backup. */
async function pastIn(path: string, before: RestoreFlags['before'], keys: readonly EncryptionKey[], io: Terminal) {
  if (before !== undefined) return (await historyIn(path, keys, io)).find(before);
  if (!(await stat(path)).isDirectory()) return undefined;
  throw invalidArgument(`${path} is a directory: name a backup in it, or pass --before with an index of raft history`);
}

/** Commands for backup, restore and disaster recovery. */
export function addRecoveryCommands(program: Command, { io, act }: Shell): void {
  addBackupCommands(program, { io, act });
  addHistoryCommand(program, { io, act });
  program
    .command('restore')
    .argument('<file>', '- is standard input; with --before, also backup.directory')
    .option('--before <index|time>', 'restore from the history, up to just before this entry or time', indexOrTime)
    .option(configFlag, configHelp)
    .addOption(
      new Option(
        '--id <id>',
        'with --dir: the id that the application gives joinCluster, or a if it gives none',
      ).conflicts('config'),
    )
    .option('--alone', 'this member starts the new cluster, without peers; give it for one member at most')
    .addOption(backupKeyOption())
    .description('restore a backup into empty storage; nodes restored from the same backup form one cluster')
    .action(
      act(async (name: string, { config: path, id, alone = false, before }: RestoreFlags, command: Command) => {
        const invocation = Invocation.of(command, io);
        await using input = await regularFile(name, io);
        const named = path === undefined ? undefined : await storageOf(path, { env: io.env });
        const keys = (await backupKeysOf(command, io.env)).concat(named?.config.backup.encryption_key?.reveal() ?? []);
        const past = await pastIn(input.path, before, keys, io);
        const file = past?.path ?? input.path;
        const verified = async () => past ?? RaftNode.verifyBackup(readBackup(file, keys, io));
        const configured = named ?? (await storageFor(dirOf(invocation), await verified(), id, io.env));
        using _note = noteLeftFiles(configured, io);
        const { storage, config, reachedAt } = configured;
        const { node_id: nodeId, cluster_id: clusterId } = config;
        if (alone) requireNoOthers(configured);
        const options = { nodeId, clusterId, alone, before: past && past.index + 1, ...reachedAt };
        await checkStoragePlace(configured);
        if (invocation.options.dryRun) {
          // Opening a store that does not exist would create it.
          const isNew = configured.path !== undefined && !existsSync(configured.path);
          await RaftNode.restore(readBackup(file, keys, io), isNew ? memoryStorage() : storage, {
            ...options,
            dryRun: true,
          });
        }
        const what = past ? `${file} up to entry ${past.index} of ${date(past.created)}` : nameOfInput(name);
        if (!(await invocation.confirms(`restore ${what} into the storage of ${nodeId}`))) return ExitCode.healthy;
        const result = await RaftNode.restore(readBackup(file, keys, io), storage, options);
        await markRestored(configured, io);
        const isIdAssumed = path === undefined && id === undefined;
        const advice = isIdAssumed
          ? `. Only the id '${nodeId}' can use this directory: for another member, restore into a new one with --id`
          : '';
        invocation.print.one(
          'restore',
          result,
          `${nodeId} has the state of entry ${result.index}: start it${past ? ', with the code that ran then' : ''}. ${alone ? othersJoin : othersRestore}${advice}`,
        );
        return ExitCode.healthy;
      }),
    );
  program
    .command('recover')
    .option(configFlag, configHelp)
    .description('after permanent loss of a majority: continue with this member alone, and report what may be lost')
    .action(
      act(async ({ config: path }: WithConfig, command: Command) => {
        const invocation = Invocation.of(command, io);
        const configured = await stoppedStorage(invocation, path);
        using _note = noteLeftFiles(configured, io);
        const { storage, config, reachedAt } = configured;
        const which = { storage, nodeId: config.node_id, clusterId: config.cluster_id, ...reachedAt };
        const found = await RaftNode.recoverCluster({ ...which, dryRun: true });
        io.noteLine(
          `the log ends at ${found.lastIndex} in term ${found.lastTerm}; the cluster had ${found.formerMembers.join(', ')}`,
        );
        noteList(invocation, 'a recovery may lose these writes, even if they were acknowledged', found.mayBeLost);
        noteList(invocation, 'a recovery keeps these writes, even if they were never acknowledged', found.mayAppear);
        if (found.externalState) io.noteLine(`${found.externalState.note}. That database was not checked`);
        if (invocation.options.dryRun) {
          invocation.print.data('recovery', { ...found, dryRun: true });
          return ExitCode.degraded;
        }
        await confirmByName(invocation, config.node_id);
        const report = await RaftNode.recoverCluster(which);
        await markRestored(configured, io);
        invocation.print.one(
          'recovery',
          report,
          `${config.node_id} is a cluster of one: start it${report.externalState ? ' with its database' : ''}. Then start the others empty, with the registry or with join and its address, also those that have peers`,
        );
        return ExitCode.healthy;
      }),
    );
}

function noteList({ io }: Invocation, heading: string, sentences: readonly string[]): void {
  if (sentences.length > 0) io.noteLine(`${heading}:`);
  for (const sentence of sentences) io.noteLine(`- ${forOperators(sentence)}`);
}

/** An irreversible action is confirmed by typing the node's id. */
async function confirmByName({ io, options }: Invocation, nodeId: string): Promise<void> {
  if (options.yes) return;
  const question = "This cannot be undone, so copy the data directory first. Type the node's id to continue: ";
  const typed = await io.ask(question).catch(() => '');
  if (typed.trim() === nodeId) return;
  throw invalidArgument(`nothing was changed: '${typed.trim()}' is not '${nodeId}'; to skip the prompt, pass --yes`);
}
