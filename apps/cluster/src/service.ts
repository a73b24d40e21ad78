import type { Logger, RaftNode } from '@raft/core';
import { type KvAnswer, KvClient, type KvCommand, type KvQuery, type KvResult, KvStateMachine } from '@raft/kv';
import { createServerNode, type ServerNode } from '@raft/node/server';
import { sections } from './config.js';

/** One node of the replicated map, put together as its configuration file says. */
export interface Service {
  readonly node: RaftNode<KvCommand, KvResult, KvQuery, KvAnswer>;
  readonly machine: KvStateMachine;
  readonly kv: KvClient;
}

type MapMember = ServerNode<KvCommand, KvResult, KvQuery, KvAnswer>;

export async function makeService(configPath: string, logger: Logger): Promise<Service & MapMember> {
  const machine = new KvStateMachine();
  // The file chooses the transport, the store and the discovery. `composed.ts` wires the same parts by hand.
  const member: MapMember = await createServerNode(configPath, { stateMachine: machine, logger, sections });
  const { node } = member;
  const { enabled, enable_auth } = node.config.admin_api;
  if (enable_auth && !enabled) {
    await node.stop();
    throw new Error('the application takes its authentication from the admin API: set admin_api.enabled to true');
  }
  node.watchConfig();
  return { ...member, machine, kv: new KvClient(node) };
}
