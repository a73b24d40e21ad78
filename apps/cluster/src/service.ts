import { type ConfiguredNode, createNode } from '@raft/config';
import type { Logger, RaftNode } from '@raft/core';
import { type KvAnswer, KvClient, type KvCommand, type KvQuery, type KvResult, KvStateMachine } from '@raft/kv';
import { sections } from './config.js';

/** One node of the replicated map, put together as its configuration file says. */
export interface Service {
  readonly node: RaftNode<KvCommand, KvResult, KvQuery, KvAnswer>;
  readonly machine: KvStateMachine;
  readonly kv: KvClient;
}

export async function makeService(
  configPath: string,
  logger: Logger,
): Promise<Service & { readonly node: ConfiguredNode<KvCommand, KvResult, KvQuery, KvAnswer> }> {
  const machine = new KvStateMachine();
  const node = await createNode<KvCommand, KvResult, KvQuery, KvAnswer>(configPath, {
    stateMachine: machine,
    logger,
    sections,
    checkFiles: 'error',
  });
  const { enabled, enable_auth } = node.config.admin_api;
  if (enable_auth && !enabled) {
    await node.stop();
    throw new Error('the application takes its authentication from the admin API: set admin_api.enabled to true');
  }
  node.watchConfig();
  return { node, machine, kv: new KvClient(node) };
}
