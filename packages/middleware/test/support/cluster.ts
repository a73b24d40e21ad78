import type { AddressInfo } from 'node:net';
import { RaftNode } from '@raft/core';
import { Sum } from '../../../../tooling/vitest/sum.ts';
import { TestCluster } from '../../../../tooling/vitest/test-cluster.ts';
import type { UrlOf } from '../../src/index.js';

export interface Member {
  readonly node: RaftNode;
  readonly machine: Sum;
  /** Where its HTTP server listens, once there is one. */
  url: string;
}

/** Three nodes in one process, each of which can have an HTTP server. */
export class Cluster extends TestCluster<Member> {
  /** The servers start before the nodes, because loading a framework blocks the event loop and could cause an election. */
  static start(
    listen?: (member: Member, urlOf: UrlOf) => Promise<{ port: number; close(): unknown }>,
  ): Promise<Cluster> {
    const cluster = new Cluster(async (place) => {
      const machine = new Sum();
      const member = { node: new RaftNode({ ...place, stateMachine: machine }), machine, url: '' };
      const server = await listen?.(member, cluster.urlOf);
      return server ? { ...member, url: `http://127.0.0.1:${server.port}`, close: server.close } : member;
    });
    return cluster.start(['a', 'b', 'c']);
  }

  readonly urlOf: UrlOf = ({ id }) => this.members.find(({ node }) => node.nodeId === id)?.url ?? null;
}

export function portOf(address: unknown): number {
  return (address as AddressInfo).port;
}
