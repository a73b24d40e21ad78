import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import type { KvAnswer, KvCommand, KvQuery, KvResult, KvStateMachine } from '@raft/kv';
import type { VirtualTime } from './virtual-time.js';

export type Member = RaftNode<KvCommand, KvResult, KvQuery, KvAnswer>;

/** A lone member needs no heartbeats, and each would be a step of `advance`. The map's wake-ups have their own timers. */
const tickMs = 3_600_000;

/** Starts a real node that is the only member of its cluster. The start takes a few ticks of virtual time. */
export async function startMember(time: VirtualTime, stateMachine: KvStateMachine): Promise<Member> {
  const member: Member = new RaftNode({
    nodeId: 'test',
    peers: [{ id: 'test', address: 'memory', port: 1 }],
    stateMachine,
    storage: memoryStorage(),
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
    clock: time,
    heartbeatIntervalMs: tickMs,
    electionTimeoutMinMs: 2 * tickMs,
    electionTimeoutMaxMs: 3 * tickMs,
    healthCheckIntervalMs: 0,
    identityRenewalMs: 0,
    scrubBytesPerSecond: 0,
    snapshotIntervalMs: 0,
  });
  await time.through(member.start());
  while (member.clusterInfo().applicationVersion !== stateMachine.version) {
    if (member.failure) throw member.failure;
    await time.advance(tickMs);
  }
  return member;
}
