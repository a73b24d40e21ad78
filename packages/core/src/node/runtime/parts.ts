import type { RaftError } from '@raft/base';
import type { Emitter } from '@raft/base/internal';
import type { Sessions } from '../../sessions/sessions.js';
import type { ScopedClock } from '../../util/scoped-clock.js';
import type { Applier } from '../apply/applier.js';
import type { MachineRunner } from '../apply/machine-runner.js';
import type { Bootstrapper } from '../bootstrap/bootstrapper.js';
import type { ResolvedOptions } from '../config/options.js';
import type { NodeContext, NodeOptions } from '../context/context.js';
import type { ClockProposer } from '../control/clock-proposer.js';
import type { CatchUpCheck } from '../divergence/catch-up-check.js';
import type { DifferingMembers } from '../divergence/differing-members.js';
import type { ReplayGuard } from '../divergence/replay-guard.js';
import type { PeerGate } from '../identity/peer-gate.js';
import type { LeaderService } from '../leadership/leader-service.js';
import type { PromisedStickiness } from '../leadership/lease-promise.js';
import type { NodeMonitor } from '../monitoring/monitor.js';
import type { ReadIndexes } from '../reads/read-index.js';
import type { RepairManager } from '../repair/manager.js';
import type { SharedParts } from '../shared/shared-parts.js';
import type { HistorySource } from '../snapshots/history-source.js';
import type { IndexJump } from '../snapshots/index-jump.js';
import type { Snapshots } from '../snapshots/snapshots.js';
import type { MachineCalls } from '../telemetry/machine-calls.js';
import type { ForwardedProposals } from '../writes/forward-handler.js';
import type { Proposals } from '../writes/proposals.js';
import type { VersionGate } from '../writes/version-gate.js';
import type { ElectionCounters, ReplicaEvents } from './replica-events.js';

/** What the node's lifecycle provides to its components. */
export interface Owner<C, R, Q, A> {
  readonly options: ResolvedOptions<C, R, Q, A>;
  readonly emitter: Emitter;
  readonly machineCalls: MachineCalls;
  onFailed(error: RaftError): void;
  onHealthChanged(): void;
}

/** The context, and the components that any feature may use. */
export interface Loop<C, R, Q, A> extends NodeContext<C, R, Q, A>, Omit<SharedParts, 'disk'> {
  readonly options: NodeOptions<C, R, Q, A>;
  readonly clock: ScopedClock;
  readonly runner: MachineRunner<C, R>;
  readonly replayGuard: ReplayGuard | null;
  /** Asks for the cluster-related health checks to run soon, ahead of their regular interval. */
  onHealthChanged(): void;
}

/** Adds the components for writes and reads. */
export interface RequestParts<C, R, Q, A> extends Loop<C, R, Q, A>, SharedParts {
  readonly proposals: Proposals<R>;
  readonly versionGate: VersionGate<R>;
  readonly forwarded: ForwardedProposals;
  readonly reads: ReadIndexes;
}

/** Adds the state machine, and the components that keep this node's data intact. */
export interface StateParts<C, R, Q, A> extends RequestParts<C, R, Q, A> {
  readonly sessions: Sessions<R>;
  readonly repairManager: RepairManager;
  readonly applier: Applier<C, R, Q, A>;
  readonly catchUpCheck: CatchUpCheck;
  readonly differingMembers: DifferingMembers;
  /** The checks and proposers around the state machine, which are polled on every tick. */
  readonly applyTasks: readonly { poll(now: number): void }[];
  readonly clockProposer: ClockProposer;
  readonly stickiness: PromisedStickiness;
  readonly peerGate: PeerGate;
  readonly snapshots: Snapshots;
  readonly indexJump: IndexJump;
  readonly history: HistorySource;
}

/** Every component of a running node. Adds monitoring, the leader's services, and joining a cluster. */
export interface Parts<C, R, Q, A> extends StateParts<C, R, Q, A> {
  readonly nodeMonitor: NodeMonitor;
  readonly leaderService: LeaderService;
  readonly bootstrapper: Bootstrapper;
  readonly elections: ElectionCounters;
  readonly events: ReplicaEvents;
}
