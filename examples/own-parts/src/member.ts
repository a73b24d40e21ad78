import { join } from 'node:path';
import type { Storage } from '@raft/core';
import { type JoinedCluster, joinCluster } from '@raft/node';
import { folderDiscovery } from './folder-discovery.js';
import { FileStorage } from './storage/file-storage.js';
import { wsTransport } from './transport/ws-transport.js';

export interface Member {
  /** Holds the registry, and the store of each member. */
  readonly folder: string;
  readonly id: string;
  /** The port for the other members. */
  readonly port: number;
}

export const host = '127.0.0.1';

const dirOf = ({ folder, id }: Member): string => join(folder, 'members', id);

export const storageOf = (member: Member): Storage => new FileStorage(dirOf(member));

/** Runs one of three members. Resolves once it has the cluster's state. */
export function startMember(member: Member, adminPort: number, clusterSecret: string): Promise<JoinedCluster> {
  return joinCluster({
    id: member.id,
    dir: dirOf(member),
    // Objects cannot be sent to another thread.
    thread: false,
    storage: storageOf(member),
    // The option `secret` of `joinCluster` is for the shipped transports.
    transport: wsTransport({ host, port: member.port, clusterSecret }),
    discovery: folderDiscovery(join(member.folder, 'registry')),
    bootstrapExpect: 3,
    // `raft --dir` cannot reach a member with a store of its own.
    adminPort,
  });
}
