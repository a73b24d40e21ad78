import type { HealthProbe } from '../../api/health.js';
import type { ClusterInfo } from '../../api/types.js';
import type { Replica } from '../../consensus/replica.js';
import type { RaftError } from '../../contracts/errors.js';
import type { Bootstrapper } from '../bootstrap/manager.js';
import type { ResolvedOptions } from '../config/options.js';
import type { AppliedIndex } from '../loop/applied-index.js';
import type { NodeMonitor } from '../monitoring/monitor.js';
import { certificatesCheck } from './checks/certificates.js';
import { clockCheck } from './checks/clock.js';
import { diskSpaceCheck } from './checks/disk-space.js';
import { eventLoopCheck } from './checks/event-loop.js';
import { membershipCheck } from './checks/membership.js';
import { memoryCheck } from './checks/memory.js';
import { quorumCheck } from './checks/quorum.js';
import { replicationLagCheck } from './checks/replication-lag.js';
import { storageCheck } from './checks/storage.js';
import { transportCheck } from './checks/transport.js';

export interface CheckedNode<C, R, Q, A> {
  readonly options: ResolvedOptions<C, R, Q, A>;
  readonly runtime: {
    readonly replica: Replica;
    readonly nodeMonitor: NodeMonitor;
    readonly applied: AppliedIndex;
    readonly bootstrapper: Pick<Bootstrapper, 'agreement'>;
    onFailure(error: RaftError): void;
  };
  clusterInfo(): ClusterInfo;
  why(): string;
}

/** The checks that every node has, by their names. */
export function builtInChecks<C, R, Q, A>(node: CheckedNode<C, R, Q, A>): Readonly<Record<string, HealthProbe>> {
  const { options, runtime, clusterInfo, why } = node;
  const { storage, transport, clock } = options;
  const { replica, nodeMonitor, applied } = runtime;
  const { peers } = nodeMonitor;
  const others = (): readonly string[] => replica.others();
  return {
    'raft-node': () => raftNode(runtime, why),
    quorum: quorumCheck({ clusterInfo, why }),
    membership: membershipCheck(runtime.bootstrapper.agreement),
    storage: storageCheck({
      storage,
      options,
      writingForMs: () => Math.max(0, clock.now() - replica.writes.writingSince),
      onFailure: (error) => runtime.onFailure(error),
    }),
    transport: transportCheck({ peers, clock, others }),
    'replication-lag': replicationLagCheck({
      clusterInfo,
      applyLagMs: () => nodeMonitor.commitTimes.since(applied.current, clock.now()),
    }),
    'disk-space': diskSpaceCheck(storage, options),
    'event-loop': eventLoopCheck({ options, delayMs: () => nodeMonitor.loopDelay.percentile(0.99) }),
    clock: clockCheck({ peers, options, others }),
    memory: memoryCheck({ memory: nodeMonitor.memory, options }),
    quota: () => nodeMonitor.quota.finding(),
    certificates: certificatesCheck(transport, clock),
  };
}

/** Whether the node participates: it belongs to a cluster, is admitted, and is not installing a snapshot. */
function raftNode({ replica }: { readonly replica: Replica }, why: () => string) {
  const takesPart = replica.hasCluster && replica.admitted && replica.installing === null;
  const message = why();
  return takesPart ? ({ level: 'healthy', message } as const) : ({ level: 'degraded', message } as const);
}
