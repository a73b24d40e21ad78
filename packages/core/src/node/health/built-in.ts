import type { HealthFinding, TlsListener } from '@raft/base';
import type { Bootstrapper } from '../bootstrap/bootstrapper.js';
import type { DifferingMembers } from '../divergence/differing-members.js';
import type { NodeMonitor } from '../monitoring/monitor.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { certificatesCheck } from './checks/certificates.js';
import { clockCheck } from './checks/clock.js';
import { type DiskSpaceCheckParts, diskSpaceCheck } from './checks/disk-space.js';
import { eventLoopCheck } from './checks/event-loop.js';
import { membershipCheck } from './checks/membership.js';
import { memoryCheck } from './checks/memory.js';
import { type QuorumCheckParts, quorumCheck } from './checks/quorum.js';
import { replicationLagCheck } from './checks/replication-lag.js';
import { overloadFinding, type SnapshotsFindingParts, slowCallsFinding, snapshotsFinding } from './checks/slowness.js';
import { storageCheck } from './checks/storage.js';
import { transportCheck } from './checks/transport.js';
import { zonesCheck } from './checks/zones.js';
import type { BuiltInProbe } from './run-probe.js';

export interface BuiltInChecksParts
  extends ContextWith<'applied' | 'machineCalls' | 'proposalMetrics' | 'peers'>,
    QuorumCheckParts,
    DiskSpaceCheckParts {
  readonly snapshots: DiskSpaceCheckParts['snapshots'] & SnapshotsFindingParts['snapshots'];
  readonly nodeMonitor: NodeMonitor;
  readonly differingMembers: Pick<DifferingMembers, 'finding'>;
  readonly bootstrapper: Pick<Bootstrapper, 'agreement' | 'registryFailure'>;
  readonly tlsListeners?: Iterable<TlsListener>;
}

/** The checks that every node has, by their names. */
export function builtInChecks(parts: BuiltInChecksParts): Readonly<Record<string, BuiltInProbe>> {
  const { clock, nodeMonitor, applied, bootstrapper, clusterInfo, machineCalls } = parts;
  return {
    'raft-node': () => raftNode(parts),
    quorum: quorumCheck(parts),
    membership: membershipCheck(bootstrapper.agreement),
    zones: zonesCheck(parts, nodeMonitor.memberFacts, nodeMonitor.crowding),
    'state-hashes': () => parts.differingMembers.finding(),
    storage: storageCheck(parts, nodeMonitor.recentSyncs, nodeMonitor.syncStalls.lost),
    transport: transportCheck(parts),
    'replication-lag': replicationLagCheck({
      clusterInfo,
      applyLagMs: () => nodeMonitor.commitTimes.since(applied.current, clock.now()),
      stuckCall: () => machineCalls.stuck(clock.now())?.describe(clock.now()),
    }),
    'state-machine': () => slowCallsFinding(parts),
    snapshots: () => snapshotsFinding(parts),
    overload: () => overloadFinding(parts),
    'disk-space': diskSpaceCheck(parts),
    'event-loop': eventLoopCheck(parts, () => nodeMonitor.loopDelay.percentile(0.99), machineCalls.slow),
    clock: clockCheck(parts),
    memory: memoryCheck(parts, nodeMonitor.memory),
    quota: () => nodeMonitor.quota.finding(),
    certificates: certificatesCheck(parts, parts.tlsListeners),
  };
}

/** Whether the node participates: it belongs to a cluster, is admitted, and is not installing a snapshot. */
function raftNode({ replica, why }: BuiltInChecksParts): HealthFinding {
  const takesPart = replica.hasCluster && replica.admitted && replica.installing === null;
  const message = why();
  return { level: takesPart ? 'healthy' : 'degraded', message };
}
