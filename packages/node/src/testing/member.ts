import { type Logger, MemoryNetwork, memoryStorage, memoryTransport, RaftNode, silentLogger } from '@raft/core';
import type { KvAnswer, KvCommand, KvQuery, KvResult } from '@raft/kv';
import type { EagerWakes } from './eager-wakes.js';
import type { VirtualTime } from './virtual-time.js';

export type Member = RaftNode<KvCommand, KvResult, KvQuery, KvAnswer>;

/**
 * The heartbeat interval: an hour. A single member needs no heartbeats, and `advance` would have to simulate each one.
 * Expiries and due jobs have their own timers, and are not delayed.
 */
const tickMs = 3_600_000;

/** A test cluster has no log. The failure of a timer has no caller either, so it becomes a warning of the process. */
const logger: Logger = {
  ...silentLogger,
  error({ command, err }, message) {
    if (command !== undefined) process.emitWarning(message, { type: 'RaftTimerWarning', detail: Object(err).stack });
  },
  child: () => logger,
};

/** Starts a real node that is the only member of its cluster. The start takes a few ticks of virtual time. */
export async function startMember(time: VirtualTime, stateMachine: EagerWakes): Promise<Member> {
  const member = new RaftNode({
    nodeId: 'test',
    peers: [{ id: 'test', address: 'memory', port: 1 }],
    stateMachine,
    logger,
    storage: memoryStorage(),
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
    clock: {
      now: () => time.now(),
      wallNow: () => time.wallNow(),
      defer: (callback) => time.defer(callback),
      // The leader waits a millisecond before a wake-up that is due, so `advance` could end before that.
      setTimer: (callback, delayMs) => time.setTimer(callback, delayMs === 1 && stateMachine.isBehind ? 0 : delayMs),
    },
    heartbeatIntervalMs: tickMs,
    electionTimeoutMinMs: 2 * tickMs,
    electionTimeoutMaxMs: 3 * tickMs,
    healthCheckIntervalMs: 0,
    identityRenewalMs: 0,
    scrubBytesPerSecond: 0,
    snapshotIntervalMs: 0,
  });
  await time.through(member.start());
  // Start the state machines now. A test has no deploy to roll back, and does not expect an extra entry before its first
  // command.
  const names = Object.keys(member.machineCode.own.parts ?? {});
  member.machineCode.want(names);
  const hasStarted = (): boolean => names.every((name) => name in stateMachine.versions);
  while (member.clusterInfo().applicationVersion !== stateMachine.version || !hasStarted()) {
    if (member.failure) throw member.failure;
    await time.advance(tickMs);
  }
  return member as Member;
}
