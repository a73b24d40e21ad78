// The interfaces between the parts of the simulator. Faults, invariants and workloads depend on these, not on the classes in
// host.ts, world.ts and network/network.ts that implement them.

import type { Discovery, Message, PeerAddress, RaftError, Transport, TransportContext } from '@raft/core';
import type { CrashPoint } from './crash-points.js';
import type { Disk, DiskCopy, Rotten } from './disk/disk.js';
import type { DiskBehaviour } from './disk/faults.js';
import type { LogImage, LogWatcher } from './disk/log-image.js';
import type { EngineModule, WireCodec } from './engine/core.js';
import type { Coverage } from './engine/coverage.js';
import type { ReplicaView } from './engine/inspect.js';
import type { Scheduled } from './engine/queue.js';
import type { Rng } from './engine/random.js';
import type { Trace } from './engine/trace.js';
import type { Violation } from './engine/violation.js';
import type { Ledger } from './invariants/ledger.js';
import type { MachineClock } from './machine-clock.js';
import type { Archive } from './network/archive.js';
import type { NetworkBehaviour } from './network/behaviour.js';
import type { Cut } from './network/topology.js';
import type { Plan } from './plan.js';
import type { SimulatedMachine, SimulatedProcess } from './run.js';

/**
 * A host's unrepaired storage fault:
 *
 * - `damaged`: records were changed or lost. The node must repair itself.
 * - `rotten`: a record became unreadable while the node ran. It is rewritten, or found at the next start.
 * - `wiped`, `copied`: the storage is empty, or an old copy. The other members must reject it.
 * - `replaced`: an operator followed the rejection's advice, and the host is being added as a new member.
 */
export type Harm = 'damaged' | 'rotten' | 'wiped' | 'copied' | 'replaced';

/** The end of a log before it was corrupted, and its incarnation. */
export interface Promised extends Pick<LogImage, 'lastIndex' | 'lastTerm'> {
  readonly incarnation: string;
}

/** Called when the run that a client waits for has ended. */
export type Abandon = () => void;

/** A simulated machine. Its disk and clocks survive a crash; the node's run does not. */
export interface Host {
  readonly world: World;
  readonly number: number;
  readonly id: string;
  /** Names the machine. It is the id, except for a clone, which has the id of its original. */
  readonly name: string;
  readonly isClone: boolean;
  /** It changes only while the host is down. */
  address: PeerAddress;
  /** It has moved, and not every member has stored its address yet. */
  isMoving: boolean;
  /** The `peers` of its next start, if they are not the usual ones: out of date, or with all members. */
  listed: readonly PeerAddress[] | null;
  readonly disk: Disk;
  readonly clock: MachineClock;
  readonly watch: HostChecks;
  readonly random: Rng;
  readonly rng: Rng;
  behaviour: DiskBehaviour;
  hungOperations: (() => void)[];
  run: SimulatedProcess | null;
  /** Delay of work deferred to the next event-loop iteration, in milliseconds. Models a slow node. */
  turnMs: number;
  /** Timers are up to this late. */
  maxLatenessMs: number;
  maxApplyMs: number;
  maxQueryMs: number;
  /** The application version of its next start, and the highest that it has ever had. */
  applicationVersion: number;
  highestVersion: number;
  maxSnapshotPieceMs: number;
  snapshotFailureRate: number;
  /** What was done to the storage and is not repaired yet. */
  harm: Harm | null;
  rotten: { readonly run: SimulatedProcess; readonly record: Rotten } | null;
  /** Until the host is repaired: the end of its log before the corruption. */
  promised: Promised | null;
  /** An old copy of the disk, to be restored later. */
  copy: DiskCopy | null;
  /** An operator is working on the host, so nothing else starts it. */
  held: boolean;
  /** A replacement for a wiped host, configured without peers. */
  forgetsPeers: boolean;
  /** It is started with the option `join`, and no peers. */
  joins: boolean;
  /** It has the storage of a member of the lost cluster that this one was recovered from. */
  isFormerMember: boolean;
  wasHarmed: boolean;
  /** Clients that wait for the present run. */
  readonly waiting: Set<Abandon>;
  /** An initial member. The other hosts wait until they are added. */
  readonly isFounder: boolean;
  /** Whether it is a member, as far as it knows. */
  readonly isMember: boolean;
  readonly isUp: boolean;
  readonly isPaused: boolean;
  /** The host is paused, or has not yet processed the events from its pause. */
  readonly isBehind: boolean;
  /** Whether this host is a working leader. */
  readonly leads: boolean;
  /** Whether the disk has made the entry durable, also when it was harmed since. */
  holds(index: number, term: number): boolean;
  harmed(harm: Harm): void;
  /** An operator has replaced the host with an empty one, which waits to be added. */
  replaced(): void;
  /** Runs `action` in `run` after `delayMs`. Deferred while the host is paused; dropped if the run has ended. */
  post(run: SimulatedProcess, delayMs: number, action: () => void): Scheduled;
  /** Runs `action` in `run` now. Deferred while the host is paused; dropped if the run has ended. */
  enter(run: SimulatedProcess, action: () => void): void;
  pause(): void;
  /** Ends a pause and runs the deferred actions in order. */
  resume(): void;
  timerLateness(): number;
  applyDelay(): number;
  snapshotDelay(): number;
  snapshotFails(): boolean;
  start(): void;
  startLater(delayMs: number): void;
  /** The node has stopped by itself, or could not start. */
  failed(run: SimulatedProcess, error: RaftError): void;
  /** Ends the process at once, losing unsynced writes. */
  crash(how: string): void;
  /** Ends the run. Its further actions have no effect. */
  end(run: SimulatedProcess): void;
  /** Crashes at the `countdown`-th of these points from now. */
  armCrash(points: readonly CrashPoint[], countdown: number): void;
  disarm(): void;
  crashPoint(point: CrashPoint): void;
  /** Stops the node instead of crashing it, so the next start finds every issued write. */
  stopCleanly(graceful: boolean, then: () => void): void;
}

/** The invariants on read indexes and leases. */
export interface ReadChecks {
  received(from: string, message: Message): void;
  sending(run: SimulatedProcess, to: string, message: Message): void;
  checkLease(run: SimulatedProcess, replica: ReplicaView): void;
}

/** The invariants on the messages that a host sends and receives. */
export interface DeliveryChecks {
  readonly reads: ReadChecks;
  receiving(run: SimulatedProcess, from: string, message: Message, deliver: () => void): void;
  sending(run: SimulatedProcess, to: string, message: Message): void;
  granted(term: number, candidate: string): void;
}

/** Where a host reports its actions to the invariants. */
export interface HostChecks extends LogWatcher {
  readonly deliveries: DeliveryChecks;
  /** Checks the node after a step that may have changed it. */
  check(run: SimulatedProcess): void;
  sending(run: SimulatedProcess, to: string, message: Message): void;
  /**
   * The node considers its cluster bootstrapped. Every member must have durably accepted it, and no other may exist.
   */
  formed(members: readonly string[]): void;
  /** Whether this machine has voted for the candidate in `term`, on the wire. */
  votedFor(candidate: string, term: number): boolean;
  /** Records a granted vote: at most one per term (§5.2). A member with a new incarnation is a different voter. */
  granted(term: number, candidate: string): void;
  applied(run: SimulatedProcess, index: number, command: number): void;
  restored(machine: SimulatedMachine): void;
  /** A leader replaces the entries from `from` on. The disk may be written much later. */
  replaces(run: SimulatedProcess, from: number): void;
}

/** The invariants on what clones do to the members. */
export interface CloneChecks {
  add(clone: Host): void;
  delete(clone: Host): void;
  /** The id for a command that is given to a clone. */
  newCommandId(): number;
  /** The member is about to send to the clone. This may stop the clone. */
  dialling(member: Endpoint, clone: Host): void;
  /** A member has received a message of this boot. */
  heard(from: Host, bootId: string): void;
  check(member: Host): void;
  applied(member: Host, command: number): void;
}

/** The transport of one run of a node. It ends with the run. */
export interface Endpoint extends Transport {
  context: TransportContext | null;
  readonly host: Host;
  readonly run: SimulatedProcess;
  /** The peer's address; null if unknown. */
  addressOf(peerId: string): PeerAddress | null;
  connectedFrom(peer: PeerAddress): void;
  address(): { readonly address: string; readonly port: number };
}

/** The network as endpoints use it and faults control it. Links are between machines, and a member's machine has its id as name. */
export interface Network {
  behaviour: NetworkBehaviour;
  readonly archive: Archive;
  listen(endpoint: Endpoint): void;
  send(from: Endpoint, to: string, message: Message): void;
  /** The id of the node that listens at an address; null if there is none, or if its link is cut. */
  idAt(from: Host, place: Pick<PeerAddress, 'address' | 'port'>): string | null;
  closed(host: Host): void;
  /** Redelivers an old message. */
  replay(): void;
  cut(cuts: readonly Cut[]): void;
  mend(cuts: readonly Cut[]): void;
  clog(from: string, to: string, forMs: number): void;
  filter(from: string, to: string, type: Message['type'], forMs: number): void;
  /** Breaks the connection: messages in flight are lost, and the sender is notified. */
  reset(from: string, to: string): void;
  /** Tells most other nodes that the process of `id` has ended, whether or not it has. */
  hintDown?(id: string): void;
  heal(): void;
}

/** A complete backup, and the last entry whose effects it contains. */
export interface Backup {
  readonly bytes: Buffer;
  readonly index: number;
}

/** The node that currently runs the leader task. */
export interface Duty {
  readonly host: Host;
  readonly run: SimulatedProcess;
  readonly signal: AbortSignal;
}

export interface WorldOptions {
  readonly engine: EngineModule;
  readonly wire: WireCodec | null;
  /** Whether a failed assertion of the engine counts as a violation. Off in the mutation audit. */
  readonly countAssertions: boolean;
  readonly verbose: boolean;
  readonly application: Application;
  /** Gives the nodes a discovery instead of a list of peers. The plan sets the number of initial members. */
  readonly discovery?: (host: Host, run: SimulatedProcess) => Discovery;
}

/** The whole simulation of one seed, on one virtual clock. */
export interface World {
  readonly seed: number;
  readonly plan: Plan;
  readonly options: WorldOptions;
  /** Virtual milliseconds since the start. */
  now: number;
  steps: number;
  phase: 'safety' | 'liveness';
  violation: Violation | null;
  lastLeader: string | null;
  onDuty: Duty | null;
  /** The proposal that bootstrapped the cluster. */
  founding: string | null;
  /** The latest completed backup. */
  backup: Backup | null;
  /** How many clusters were lost before this one. Clients put it into their names and numbers. */
  readonly epoch: number;
  readonly rng: Rng;
  readonly streams: { readonly disk: Rng; readonly network: Rng };
  readonly trace: Trace;
  readonly coverage: Coverage;
  readonly ledger: Ledger;
  readonly network: Network;
  /** The machines of the cluster, without clones. */
  readonly hosts: readonly Host[];
  readonly clones: CloneChecks;
  readonly engine: EngineModule;
  /** Proposes many commands at once, on the given node or on any. Set by the clients. */
  burst: (count: number, on?: Host) => void;
  /** Changes of the membership and transfers that have not settled. */
  administrative: number;
  readonly leader: Host | null;
  host(id: string): Host | undefined;
  schedule(delayMs: number, action: () => void): Scheduled;
  /** Marks a run as possibly changed, so that it is checked after this step. */
  touch(host: Host, run: SimulatedProcess): void;
  /** Ends the run after this step. The first violation is the one that counts. */
  violate(invariant: string, message: string): void;
  /** Runs all events up to the virtual time `until`. The caller drains microtasks between steps. */
  runUntil(until: number): Generator<void, void>;
}

/** The cluster's clients. */
export interface Workload {
  /** Calls that have not settled, and calls that were made. */
  readonly pending: number;
  readonly calls: number;
  start(): void;
  stop(): void;
  /** Many commands at once, on the given node or on any. */
  burst(count: number, on?: Host | null): void;
  /** One write or read on this node. A plain write has no fence and is never rejected by the state machine. */
  write(client: number, host: Host, then: () => void, timeoutMs?: number, plain?: boolean): void;
  read(client: number, host: Host, then: () => void, timeoutMs?: number): void;
  /** Checks what the clients observed. Returns the problem, or null. */
  verdict(): string | null | Promise<string | null>;
}

/** What runs on the cluster: the simulator's own objects, or a user's state machine. */
export interface Application {
  /** Equal states may be written in other bytes, as with a time or a nonce in them. Default false. */
  readonly snapshotsMayDiffer?: boolean;
  machine(host: Host, run: SimulatedProcess): SimulatedMachine;
  workload(world: World): Workload;
}
