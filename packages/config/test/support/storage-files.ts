import { readdirSync } from 'node:fs';
import { type Config, createNode, type StorageConfig } from '@raft/config';
import { type Addend, Sum } from '../../../../tooling/vitest/sum.ts';
import { besideOthers } from './environment.js';
import { temporaryDirectory } from './files.js';

/** Has a node store commands in a directory, and gives the names of the files that are there at the end. */
export async function filesOf(storage: StorageConfig, commands: readonly Addend[] = [1]): Promise<string[]> {
  const path = temporaryDirectory();
  const config: Config = {
    node_id: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    raft: { heartbeat_interval: 20, election_timeout_min: 100, election_timeout_max: 200 },
    transport: { type: 'memory' },
    storage: { path, ...storage },
  };
  const node = await createNode(config, { env: besideOthers, stateMachine: new Sum() });
  await node.start();
  try {
    for (const command of commands) await node.apply(command);
    return readdirSync(path);
  } finally {
    await node.stop();
  }
}
