import { Readable } from 'node:stream';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode, type RaftNodeOptions } from '@raft/core';
import { steadyClock } from './steady-clock.ts';

/** The options that place a node in the cluster. A package adds its state machine. */
export type Place = Omit<RaftNodeOptions, 'stateMachine'>;

/** A busy machine must not make a leader step down. */
const patience = { loopStallTimeoutMs: 60_000, diskStallTimeoutMs: 60_000 };

export const peersOf = (ids: readonly string[]) => ids.map((id, i) => ({ id, address: 'memory', port: i + 1 }));

/** Nodes in one process, on a memory network. A member is a node with the servers and clients that a package tests. */
export class TestCluster<Member extends { readonly node: RaftNode; close?(): unknown }> {
  readonly members: Member[] = [];
  readonly network = new MemoryNetwork();
  #timing: Pick<Place, 'clock'> = {};

  constructor(readonly createMember: (place: Place) => Member | Promise<Member>) {}

  /** Starts the first members, from the backup if there is one. It does not wait for an election. */
  async launch(ids: readonly string[], backup?: readonly Uint8Array[]): Promise<this> {
    const peers = peersOf(ids);
    // A single node has no leader to lose.
    if (ids.length > 1) this.#timing = { clock: steadyClock() };
    for (const { id, port } of peers) await this.add(id, port, peers, backup);
    await Promise.all(this.members.map(({ node }) => node.start()));
    return this;
  }

  /** Like `launch`, and resolves when every member has caught up with a leader. */
  async start(ids: readonly string[], backup?: readonly Uint8Array[]): Promise<this> {
    await this.launch(ids, backup);
    await Promise.all(this.members.map(({ node }) => node.barrier()));
    return this;
  }

  /** Creates a member, and does not start its node. */
  async add(nodeId: string, port: number, peers: Place['peers'] = [], backup?: readonly Uint8Array[]): Promise<Member> {
    const storage = memoryStorage();
    if (backup) await RaftNode.restore(Readable.from(backup), storage, { nodeId, address: 'memory', port });
    const transport = memoryTransport({ network: this.network, port });
    const member = await this.createMember({ nodeId, peers, storage, transport, ...patience, ...this.#timing });
    this.members.push(member);
    return member;
  }

  get leader(): Member {
    return this.members.find(({ node }) => node.isLeader)!;
  }

  get follower(): Member {
    return this.members.find(({ node }) => node.state === 'running' && !node.isLeader)!;
  }

  readonly stop = (): Promise<void> => this[Symbol.asyncDispose]();

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.members.map((member) => member.close?.()));
    await Promise.all(this.members.map(({ node }) => node.stop({ graceful: false })));
  }
}
