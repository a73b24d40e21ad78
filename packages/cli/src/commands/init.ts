import { existsSync } from 'node:fs';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { invalidArgument } from '@raft/base/helpers';
import { makeDirectoryDurably, syncNames } from '@raft/core/storage';
import type { Command } from 'commander';
import { wholeNumber } from '../arguments.js';
import { ExitCode } from '../exit-codes.js';
import { checkWritable } from '../files.js';
import { type Files, filesOf, gitignore, quoted } from '../init/files.js';
import { adminUrlOf, fileOf, type InitOptions, type PlannedNode, planNodes, runsHere } from '../init/plan.js';
import { Invocation } from '../invocation.js';
import type { Shell } from '../shell.js';

/** The command that writes all files of a new cluster. */
export function addInitCommand(program: Command, { io, act }: Shell): void {
  program
    .command('init')
    .argument('[nodes...]', 'HOST or ID=HOST of each node (default: three nodes on 127.0.0.1)')
    .option('--dir <folder>', 'a new or empty directory for the files', 'raft-cluster')
    .option('--cluster-id <name>', 'the name of the cluster', 'raft')
    .option('--peer-port <port>', 'the port between nodes', wholeNumber, 7_000)
    .option('--admin-port <port>', 'the port of the admin API and of clients', wholeNumber, 8_080)
    .option('--etcd <port>', "also serve etcd's protocol, on this port", wholeNumber)
    .description('write the configuration, certificates, tokens and keys of a secure cluster')
    .action(
      act(async (given: string[], options: InitOptions, command: Command) => {
        const invocation = Invocation.of(command, io);
        const { dir, clusterId } = options;
        const nodes = planNodes(given, options);
        if (!/^\w[\w.-]*$/.test(clusterId)) {
          throw invalidArgument('nothing was written: --cluster-id must consist of A-Z a-z 0-9 . _ -');
        }
        await checkWritable(dir, { mayCreate: true });
        if (!(await isUnused(dir))) {
          throw invalidArgument(`nothing was written: ${dir} is not empty; choose another --dir`);
        }
        if (nodes.length % 2 === 0) {
          io.noteLine(`${nodes.length} nodes tolerate no more failures than ${nodes.length - 1}: prefer an odd number`);
        }
        if (invocation.isDry(`write the files of ${nodes.map(({ id }) => id).join(', ')} to ${dir}`)) {
          return ExitCode.healthy;
        }
        await writeAll(dir, await filesOf(nodes, options));
        const listed = nodes.map((node) => ({
          id: node.id,
          config: join(dir, node.id, 'node.yaml'),
          url: adminUrlOf(node),
        }));
        invocation.print.one('init', { dir, nodes: listed, env: join(dir, 'admin.env') }, nextSteps(dir, nodes));
        return ExitCode.healthy;
      }),
    );
}

/** Only the owner can read the files. After an error none is left, so that the command can be repeated. */
async function writeAll(dir: string, files: Files): Promise<void> {
  const created: string[] = [];
  try {
    for (const [name, text] of Object.entries(files)) {
      const path = join(dir, name);
      const folder = await makeDirectoryDurably(dirname(path), 0o700);
      if (folder !== undefined) created.push(folder);
      await writeFile(path, text, { flag: name === '.gitignore' ? 'w' : 'wx', mode: 0o600, flush: true });
      created.push(path);
      await syncNames(dirname(path));
    }
  } catch (error) {
    for (const path of created) await rm(path, { recursive: true, force: true });
    throw error;
  }
}

function nextSteps(dir: string, nodes: readonly PlannedNode[]): string[] {
  const starts = nodes.map((node) => {
    const start = `raft start -c ${quoted(fileOf(node, 'node.yaml'))}`;
    return runsHere(node)
      ? start
      : `copy ${join(dir, node.id)}/* to ${node.configDir} on ${node.host}, and run: ${start}`;
  });
  return [
    `Wrote ${dir}. Start every node:`,
    ...starts.map((line) => `  ${line}`),
    'Then use the cluster:',
    `  . ${quoted(resolve(dir, 'admin.env'))} && raft status`,
    `Keep a copy of ${dir} in a safe place: without its keys, the data and the backups cannot be read.`,
  ];
}

/** `rm -r DIR/*` leaves the hidden file of an earlier run. */
async function isUnused(dir: string): Promise<boolean> {
  const names = existsSync(dir) ? await readdir(dir) : [];
  if (names.join() === '.gitignore') return (await readFile(join(dir, '.gitignore'), 'utf8')) === gitignore;
  return names.length === 0;
}
