import { invalidArgument } from '@raft/base/helpers';
import { forOperators } from '@raft/config/words';
import { RaftError, RaftNode, type Storage } from '@raft/core';
import type { Command } from 'commander';
import { ExitCode } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import { noteLeftFiles } from '../left-files.js';
import type { Shell } from '../shell.js';
import { configFlag, configHelp, stoppedStorage } from '../stopped-member.js';
import { problemsOf } from './log.js';

interface WithConfig {
  readonly config?: string;
}

/** Optional maintenance methods of a store. */
interface Maintenance {
  check?(): Promise<readonly string[]>;
  compact?(): Promise<void>;
  rekey?(): Promise<unknown>;
}

/** Commands for the storage of a stopped node. */
export function addStorageCommands(program: Command, { io, act }: Shell): void {
  const storage = program.command('storage').description('maintain the storage of a stopped node');
  const withStore = async (
    invocation: Invocation,
    path: string | undefined,
    work: (store: Storage & Maintenance) => Promise<ExitCode>,
  ): Promise<ExitCode> => {
    const stored = await stoppedStorage(invocation, path);
    using _note = noteLeftFiles(stored, io);
    const { storage: store } = stored;
    await store.open();
    try {
      return await work(store);
    } finally {
      await store.close();
    }
  };
  const needs = (what: string): RaftError => invalidArgument(`this kind of storage has no ${what}`);
  const configured = (command: Command): Command => command.option(configFlag, configHelp);
  configured(storage.command('check'))
    .description('check for corruption (read-only)')
    .action(
      act(async ({ config: path }: WithConfig, command: Command) => {
        const invocation = Invocation.of(command, io);
        const problems = await withStoreProblems(invocation, path).catch((error: unknown) => {
          if (error instanceof RaftError && error.details.lostWrites) return [error.message];
          throw error;
        });
        const found = { intact: problems.length === 0, problems: problems.map(forOperators) };
        invocation.print.one('storage', found, found.intact ? 'no corruption was found' : found.problems);
        return problems.length === 0 ? ExitCode.healthy : ExitCode.degraded;
      }),
    );
  configured(storage.command('compact'))
    .description('return free space to the file system')
    .action(
      act(({ config: path }: WithConfig, command: Command) => {
        const invocation = Invocation.of(command, io);
        return withStore(invocation, path, async (store) => {
          if (store.compact === undefined) throw needs('compaction: it frees space by itself');
          if (invocation.isDry('rewrite the storage to reclaim free space')) return ExitCode.healthy;
          await store.compact();
          invocation.print.one('storage', { compacted: true }, 'compacted');
          return ExitCode.healthy;
        });
      }),
    );
  configured(storage.command('rekey'))
    .description('re-encrypt all records with the current key and compact, so that previous keys are no longer needed')
    .action(
      act(({ config: path }: WithConfig, command: Command) => {
        const invocation = Invocation.of(command, io);
        return withStore(invocation, path, async (store) => {
          if (store.rekey === undefined) throw needs('encryption: set security.enable_encryption');
          if (invocation.isDry('re-encrypt every record with the current key')) return ExitCode.healthy;
          await store.rekey();
          // Freed space keeps the old records, in plain text or under the old key.
          await store.compact?.();
          const left =
            store.compact === undefined
              ? '. Freed space may keep the old records until the store reuses it'
              : ', and the storage is compacted';
          const text = `every record is encrypted with the current key${left}`;
          invocation.print.one('storage', { rekeyed: true }, text);
          return ExitCode.healthy;
        });
      }),
    );

  /** The store's own findings, followed by those in the node's records. */
  async function withStoreProblems(invocation: Invocation, path: string | undefined): Promise<readonly string[]> {
    const found: string[] = [];
    await withStore(invocation, path, async (store) => {
      found.push(...((await store.check?.()) ?? []));
      return ExitCode.healthy;
    });
    const { storage: store } = await stoppedStorage(invocation, path);
    const node = await RaftNode.inspect(store);
    if (node.externalState) io.noteLine(`${node.externalState.note}. That database was not checked`);
    return [...found, ...problemsOf(node)];
  }
}
