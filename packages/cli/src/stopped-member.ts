/** The store of a stopped member. That in a directory of `joinCluster` is found without a configuration file. */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { invalidArgument } from '@raft/base/helpers';
import { type ConfiguredStorage, createStorage } from '@raft/config';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode, type Storage } from '@raft/core';
import { otherOwnerAdvice, storeTypesIn } from '@raft/core/storage';
import { KvStateMachine } from '@raft/kv';
import type { Invocation } from './invocation.js';
import type { Io } from './io.js';
import { storageOf } from './node-config.js';
import type { Terminal } from './output/terminal.js';

interface Identity {
  readonly nodeId: string | null;
  readonly clusterId: string | null;
}

export const configFlag = '-c, --config <file>';
export const configHelp = 'the configuration file of the node, which must be stopped; or use --dir';

export function dirOf({ options: { dir } }: Invocation): string {
  if (dir !== undefined) return dir;
  throw invalidArgument(`required option '${configFlag}' not specified. For a member of joinCluster, pass --dir`);
}

/** The existing store that a command names by its option `--config`, or else by `--dir`. */
export function stoppedStorage(invocation: Invocation, config: string | undefined): Promise<ConfiguredStorage> {
  const { env } = invocation.io;
  return config === undefined ? storageIn(dirOf(invocation), env) : storageOf(config, { env, existing: true });
}

export async function isRunningIn(dir: string): Promise<boolean> {
  return (await import('@raft/node/local')).isServed(dir);
}

async function recordIn(dir: string) {
  return (await import('@raft/node/local')).readRecord(dir);
}

/** `RAFT_…` variables apply as they do in the application, and supply an encryption key. */
async function configure(
  dir: string,
  { nodeId, clusterId }: Identity,
  env: Io['env'],
  existing: boolean,
): Promise<ConfiguredStorage> {
  if (await isRunningIn(dir)) {
    const backup = `run \`raft --dir ${dir} backup FILE --stale\` and copy the backup to another machine`;
    throw invalidArgument(`the member in ${dir} is running: first ${backup}, then stop all its processes`);
  }
  const [type = 'sqlite'] = storeTypesIn(dir);
  const source = { node_id: nodeId ?? 'a', cluster_id: clusterId ?? 'default', storage: { type, path: resolve(dir) } };
  const configured = await createStorage(source, { env, existing });
  if ((await recordIn(dir))?.isEncrypted && !configured.config.security.enable_encryption) {
    throw invalidArgument(
      `the store in ${dir} is encrypted: set RAFT_SECURITY__ENABLE_ENCRYPTION and RAFT_SECURITY__ENCRYPTION_KEY`,
    );
  }
  return { ...configured, reachedAt: {} };
}

export async function storageIn(dir: string, env: Io['env']): Promise<ConfiguredStorage> {
  if (storeTypesIn(dir).length === 0) {
    const next = 'check the path. For a store that is given in code, see docs/guides/own-parts.md#operations';
    throw invalidArgument(`${dir} has no store that this user can read: ${otherOwnerAdvice(dir) ?? next}`);
  }
  const { id: nodeId = null, clusterId = null } = (await recordIn(dir)) ?? {};
  const { storage } = await configure(dir, { nodeId, clusterId }, env, true);
  return configure(dir, await RaftNode.inspect(storage), env, true);
}

/** The store to restore into. The member is `id`, else the one that the directory has recorded, else the backup's. */
export async function storageFor(
  dir: string,
  backup: Identity & { readonly members: readonly string[] },
  id: string | undefined,
  env: Io['env'],
): Promise<ConfiguredStorage> {
  const record = await recordIn(dir);
  const identity = { nodeId: id ?? record?.id ?? backup.nodeId, clusterId: record?.clusterId ?? backup.clusterId };
  const configured = await configure(dir, identity, env, false);
  if (backup.members.length > 1 && backup.members.includes(configured.config.node_id)) return configured;
  // The stored address follows `peers` at the first start.
  return { ...configured, reachedAt: { address: '127.0.0.1', port: 7_000 } };
}

/** A backup needs the state after the last entry. The log is replayed on a copy in memory, so the store stays as it is. */
export async function* backupOfStopped(
  dir: string,
  { storage: original, config }: ConfiguredStorage,
  io: Terminal,
): AsyncGenerator<Uint8Array> {
  await requireUsedStore(dir);
  const record = await recordIn(dir);
  if (record?.module !== null || (record.machines ?? []).length > 0) {
    const why =
      record === undefined
        ? 'does not record its state machine'
        : 'has a state machine that only the application can run';
    const { externalState } = await RaftNode.inspect(original);
    const copy = externalState
      ? `. A copy of the store is no backup: ${externalState.note}`
      : ', or copy the directory';
    throw invalidArgument(`${dir} ${why}: start the application and repeat the command${copy}`);
  }
  const { node_id: nodeId, cluster_id: clusterId } = config;
  const storage = await copyOf(original);
  const { configuration, lostUpTo, damaged } = await RaftNode.inspect(storage);
  if (lostUpTo !== null || damaged.length > 0) {
    throw invalidArgument(`the store in ${dir} is damaged: back up another member, or copy the directory`);
  }
  if (configuration.members.length > 1) {
    io.noteLine(
      `this is the log of ${nodeId} alone: it may lack acknowledged writes, and have some that were never committed`,
    );
    await RaftNode.recoverCluster({ storage, nodeId, clusterId });
  }
  const { port = 7_000 } = configuration.members.find(({ id }) => id === nodeId) ?? {};
  const transport = memoryTransport({ network: new MemoryNetwork(), port });
  await using node = new RaftNode({ nodeId, clusterId, storage, transport, stateMachine: new KvStateMachine() });
  await node.start();
  yield* node.backup({ signal: io.signal, timeoutMs: 600_000 });
}

async function requireUsedStore(dir: string): Promise<void> {
  const marker = (await import('@raft/node/local')).unusedMarkerOf(dir);
  if (!existsSync(marker)) return;
  const problem = `the member in ${dir} last ran on a store that is given in code, so the store in that directory may be old`;
  throw invalidArgument(
    `${problem}: set adminPort, and use --endpoint. To back up that store anyway, remove ${marker}`,
  );
}

async function copyOf(original: Storage): Promise<Storage> {
  const copy = memoryStorage();
  await Promise.all([original.open(), copy.open()]);
  try {
    for (let from: Uint8Array = Uint8Array.of(0); ;) {
      const records = await original.getRange(from, Uint8Array.of(255), { limit: 64 });
      if (records.length === 0) return copy;
      await copy.batch(records.map(({ key, value }) => ({ type: 'set', key, value })));
      from = Uint8Array.of(...records.at(-1)!.key, 0);
    }
  } finally {
    await Promise.all([original.close(), copy.close()]);
  }
}
