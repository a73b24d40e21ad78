/** Composes a member. Its directory has the application's database and Raft's store, which belong together. */
import { createReadStream, existsSync, mkdirSync, openSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { type PeerAddress, RaftNode, type RaftNodeOptions } from '@raft/core';
import { sqliteStorage } from '@raft/storage-sqlite';
import { tcpTransport } from '@raft/transport-tcp';
import { type Application, type Call, SqliteMachine, sync } from './sqlite-machine.js';

export type Node = RaftNode<Call, unknown, Call, unknown>;

export interface Settings {
  readonly dir: string;
  readonly self: PeerAddress;
  /** The initial members, or those of the cluster to join. It includes `self`. */
  readonly peers: readonly PeerAddress[];
  /** The same on all members, which need it beyond loopback. It keeps others out, and encrypts the traffic. */
  readonly secret?: string | undefined;
  readonly options?: Partial<RaftNodeOptions<Call, unknown, Call, unknown>>;
}

export const databaseIn = (dir: string) => join(dir, 'app.db');
export const storageIn = (dir: string) => sqliteStorage({ path: join(dir, 'raft.db') });
/** Where an adoption prepares `dir`. */
export const draftOf = (dir: string) => `${resolve(dir)}.adopting`;

export async function startMember(application: Application, settings: Settings) {
  const dir = resolve(settings.dir).replace(/\.adopting$/, '');
  if (existsSync(draftOf(dir))) throw new Error(`the adoption into ${dir} has not finished: run it again`);
  makeDirectory(settings.dir);
  return startNode(application, settings);
}

export async function startNode(application: Application, { dir, self, peers, secret, options }: Settings) {
  const stateMachine = new SqliteMachine(databaseIn(dir), application);
  try {
    const transport =
      options?.transport ?? tcpTransport({ host: self.address, port: self.port, clusterSecret: secret });
    const node: Node = new RaftNode({
      nodeId: self.id,
      peers,
      stateMachine,
      storage: storageIn(dir),
      transport,
      ...options,
    });
    await node.start();
    return { node, stop: () => node.stop().finally(() => stateMachine.close()) };
  } catch (error) {
    stateMachine.close();
    throw error;
  }
}

/** Puts a backup into the store. The next start makes the database from it. */
export async function restore(backup: string, { dir, self: { id, address, port } }: Settings): Promise<void> {
  if (existsSync(databaseIn(dir))) throw new Error(`${dir} has a database: move it aside, or choose another directory`);
  const stream = createReadStream(backup, { fd: openSync(backup, 'r') });
  await RaftNode.restore(stream, storageIn(dir), { nodeId: id, address, port });
}

/** Creates a directory and its parents so that they survive a power cut. */
export function makeDirectory(dir: string): void {
  if (existsSync(dir)) return;
  makeDirectory(dirname(dir));
  mkdirSync(dir, { recursive: true, mode: 0o700 });
  sync(dirname(dir));
}
