import { createReadStream, createWriteStream, existsSync } from 'node:fs';
import { rename, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createStorage, forOperators } from '@raft/config';
import { memoryStorage, RaftError, RaftNode } from '@raft/core';
import type { Command } from 'commander';
import { checkRole } from '../dry-run.js';
import { ExitCode } from '../exit-codes.js';
import { checkStoragePlace, checkWritable } from '../files.js';
import { Invocation } from '../invocation.js';
import { withProgress } from '../output/progress.js';
import type { Shell } from '../shell.js';

interface WithConfig {
  readonly config: string;
}

const configFlag = '-c, --config <file>';
const configHelp = 'the configuration file of the node, which must be stopped';

/** Commands for backup, restore and disaster recovery. */
export function addRecoveryCommands(program: Command, { io, act }: Shell): void {
  const backups = program
    .command('backup')
    .argument('<file>')
    .description('write the replicated state to a file, while the cluster runs')
    .action(
      act(async (file: string, _, command: Command) => {
        const invocation = Invocation.of(command, io);
        const { client } = await invocation.anyNode();
        await checkWritable(dirname(file));
        if (existsSync(file) && (await stat(file)).isDirectory())
          throw new RaftError('RAFT_VALIDATION', `${file} is a directory: name a file`);
        if (invocation.options.dryRun) await checkRole(client, 'admin');
        if (invocation.isDry(`${existsSync(file) ? 'overwrite' : 'write'} ${file}`)) return ExitCode.healthy;
        const partial = `${file}.part`;
        try {
          await pipeline(
            Readable.from(withProgress(client.backup(io.signal), io)),
            createWriteStream(partial, { mode: 0o600, flush: true }),
          );
          const info = await RaftNode.verifyBackup(createReadStream(partial));
          await rename(partial, file);
          invocation.print.one('backup', { file, ...info }, `${file} is intact`);
        } finally {
          await rm(partial, { force: true });
        }
        return ExitCode.healthy;
      }),
    );
  backups
    .command('verify')
    .argument('<file>')
    .description('verify a whole backup file; needs no cluster')
    .action(
      act(async (file: string, _, command: Command) => {
        const { size } = await stat(file);
        const info = await RaftNode.verifyBackup(withProgress(createReadStream(file), io, size));
        const made = new Date(info.created).toISOString();
        const text = `${file} is intact: cluster ${info.clusterId}, entry ${info.index}, made ${made}`;
        Invocation.of(command, io).print.one('backup', info, text);
        return ExitCode.healthy;
      }),
    );
  program
    .command('restore')
    .argument('<file>')
    .requiredOption(configFlag, configHelp)
    .description('restore a backup into empty storage; nodes restored from the same backup form one cluster')
    .action(
      act(async (file: string, { config: path }: WithConfig, command: Command) => {
        const invocation = Invocation.of(command, io);
        const { size } = await stat(file);
        const configured = await createStorage(path, { env: io.env });
        const { storage, config, reachedAt } = configured;
        const { node_id: nodeId, cluster_id: clusterId } = config;
        const options = { nodeId, clusterId, ...reachedAt };
        await checkStoragePlace(configured);
        if (invocation.options.dryRun) {
          // Opening a store that does not exist would create it.
          const isNew = configured.path !== undefined && !existsSync(configured.path);
          await RaftNode.restore(createReadStream(file), isNew ? memoryStorage() : storage, {
            ...options,
            dryRun: true,
          });
        }
        if (!(await invocation.confirms(`restore ${file} into the storage of ${nodeId}`))) return ExitCode.healthy;
        const backup = withProgress(createReadStream(file), io, size);
        const result = await RaftNode.restore(backup, storage, options);
        invocation.print.one(
          'restore',
          result,
          `${nodeId} has the state of entry ${result.index}: start it. Restore the same backup on its peers, or add them empty`,
        );
        return ExitCode.healthy;
      }),
    );
  program
    .command('recover')
    .requiredOption(configFlag, configHelp)
    .description('after permanent loss of a majority: continue with this member alone, and report what may be lost')
    .action(
      act(async ({ config: path }: WithConfig, command: Command) => {
        const invocation = Invocation.of(command, io);
        const { storage, config, reachedAt } = await createStorage(path, { env: io.env, existing: true });
        const which = { storage, nodeId: config.node_id, clusterId: config.cluster_id, ...reachedAt };
        const found = await RaftNode.recoverCluster({ ...which, dryRun: true });
        io.noteLine(
          `the log ends at ${found.lastIndex} in term ${found.lastTerm}; the cluster had ${found.formerMembers.join(', ')}`,
        );
        for (const sentence of [...found.mayBeLost, ...found.mayAppear]) io.noteLine(`- ${forOperators(sentence)}`);
        if (invocation.options.dryRun) {
          invocation.print.data('recovery', { ...found, dryRun: true });
          return ExitCode.degraded;
        }
        await confirmByName(invocation, config.node_id);
        const report = await RaftNode.recoverCluster(which);
        invocation.print.one(
          'recovery',
          report,
          `${config.node_id} is a cluster of one: start it, and add empty nodes`,
        );
        return ExitCode.healthy;
      }),
    );
}

/** An irreversible action is confirmed by typing the node's id. */
async function confirmByName({ io, options }: Invocation, nodeId: string): Promise<void> {
  if (options.yes) return;
  const typed = await io.ask(`This cannot be undone. Type the node's id to continue: `).catch(() => '');
  if (typed.trim() === nodeId) return;
  throw new RaftError(
    'RAFT_VALIDATION',
    `nothing was changed: '${typed.trim()}' is not '${nodeId}'; to skip the prompt, pass --yes`,
  );
}
