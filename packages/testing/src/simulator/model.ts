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
import type { Run, SimulatedMachine } from './run.js';

/**
 * What was done to the storage of a machine, until the cluster has made it good:
 *
 * - `damaged`: records were changed or lost. The node has to repair itself.
 * - `rotten`: a record became unreadable while the node runs. It is written again, or found by the next start.
 * - `wiped`, `copied`: it is empty, or an old copy. The others have to refuse it.
 * - `replaced`: an operator has done what the refusal says, and the cluster takes the machine in as a new member.
 */
export type Harm = 'damaged' | 'rotten' | 'wiped' | 'copied' | 'replaced';

/** Where a log ended before it was damaged, and of which data it was. */
export interface Promised extends Pick<LogImage, 'lastIndex' | 'lastTerm'> {
  readonly incarnation: string;
}

/** Called when the run that a client waits for is gone. */
export type Abandon = () => void;

/** A machine of the cluster: a disk and clocks that survive, and the run of a node that does not. */
export interface Host {
  readonly world: World;
  readonly number: number;
  readonly id: string;
  readonly address: { readonly id: string; readonly address: string; readonly port: number };
  readonly disk: Disk;
  readonly clock: MachineClock;
  readonly watch: HostChecks;
  readonly random: Rng;
  readonly rng: Rng;
  behaviour: DiskBehaviour;
  hungOperations: (() => void)[];
  run: Run | null;
  /** Milliseconds from the end of a turn of the event loop to the work that was put off: what a slow node takes. */
  turnMs: number;
  /** Timers are up to this late. */
  maxLatenessMs: number;
  maxApplyMs: number;
  maxQueryMs: number;
  maxSnapshotPieceMs: number;
  snapshotFailureRate: number;
  /** What was done to the storage and is not repaired yet. */
  harm: Harm | null;
  rotten: { readonly run: Run; readonly record: Rotten } | null;
  /** Until it is well again: where its log ended before that was damaged. */
  promised: Promised | null;
  /** Data of an earlier time, kept to be put back one day. */
  copy: DiskCopy | null;
  /** An operator is at work on the machine: nobody else starts it. */
  held: boolean;
  /** A machine that was put in the place of a wiped one, with nothing to tell it of the others. */
  forgetsPeers: boolean;
  /** It has the storage of a member of the lost cluster that this one was recovered from. */
  isFormerMember: boolean;
  wasHarmed: boolean;
  /** Clients that wait for the present run. */
  readonly waiting: Set<Abandon>;
  /** Takes part from the beginning; the others wait until they are added. */
  readonly isFounder: boolean;
  /** Whether it is a member, as far as it knows. */
  readonly isMember: boolean;
  readonly isUp: boolean;
  readonly isPaused: boolean;
  /** It stands still, or has not yet come to what happened meanwhile. */
  readonly isBehind: boolean;
  /** Whether this machine counts as a leader that works. */
  readonly leads: boolean;
  /** Whether the disk has made the entry durable, also when it was harmed since. */
  holds(index: number, term: number): boolean;
  harmed(harm: Harm): void;
  /** An operator has put an empty machine in its place, which waits to be added. */
  replaced(): void;
  /** Has `action` happen on this machine, in `run`, after `delayMs`: later while it is paused, never when it is dead. */
  post(run: Run, delayMs: number, action: () => void): Scheduled;
  /** Has `action` happen on this machine now: later while it is paused, never when `run` is dead. */
  enter(run: Run, action: () => void): void;
  pause(): void;
  /** What happened meanwhile happens now, in its order. */
  resume(): void;
  timerLateness(): number;
  applyDelay(): number;
  snapshotDelay(): number;
  snapshotFails(): boolean;
  start(): void;
  startLater(delayMs: number): void;
  /** The node has stopped by itself, or could not start. */
  failed(run: Run, error: RaftError): void;
  /** The process ends at once, and with it what was not synced. */
  crash(how: string): void;
  /** The run is over; nothing it still does matters. */
  end(run: Run): void;
  /** Crashes at the `countdown`-th of these points from now. */
  armCrash(points: readonly CrashPoint[], countdown: number): void;
  disarm(): void;
  crashPoint(point: CrashPoint): void;
  /** Stops without graces; the next start finds everything that was issued. */
  stopCleanly(graceful: boolean, then: () => void): void;
}

/** The invariants on read indexes and leases. */
export interface ReadChecks {
  received(from: string, message: Message): void;
  sending(run: Run, to: string, message: Message): void;
  checkLease(run: Run, replica: ReplicaView): void;
}

/** The invariants on the messages that a host sends and receives. */
export interface DeliveryChecks {
  readonly reads: ReadChecks;
  receiving(run: Run, from: string, message: Message, deliver: () => void): void;
  sending(run: Run, to: string, message: Message): void;
  granted(term: number, candidate: string): void;
}

/** Where a host reports its actions to the invariants. */
export interface HostChecks extends LogWatcher {
  readonly deliveries: DeliveryChecks;
  /** Looks at the node after a step that may have changed it. */
  check(run: Run): void;
  sending(run: Run, to: string, message: Message): void;
  /** The node takes its cluster for founded: then every member has accepted that, durably, and there is no other. */
  formed(members: readonly string[]): void;
  /** Whether this machine has voted for the candidate in `term`, on the wire. */
  votedFor(candidate: string, term: number): boolean;
  /** A vote leaves: one per term, for ever (§5.2). A member that goes on with other data is another voter. */
  granted(term: number, candidate: string): void;
  applied(run: Run, index: number, command: number): void;
  restored(machine: SimulatedMachine): void;
  /** A leader replaces the entries from `from` on: the disk may hear of it much later. */
  replaces(run: Run, from: number): void;
}

/** The transport of one run of a node. Dead with the run. */
export interface Endpoint extends Transport {
  context: TransportContext | null;
  readonly host: Host;
  readonly run: Run;
  /** Where messages to the peer go; null when nobody knows. */
  addressOf(peerId: string): PeerAddress | null;
  connectedFrom(peer: PeerAddress): void;
  address(): { readonly address: string; readonly port: number };
}

/** The network as endpoints use it and faults control it. */
export interface Network {
  behaviour: NetworkBehaviour;
  readonly archive: Archive;
  listen(endpoint: Endpoint): void;
  send(from: Endpoint, to: string, message: Message): void;
  closed(host: Host): void;
  /** Delivers something that was sent long ago once more. */
  replay(): void;
  cut(cuts: readonly Cut[]): void;
  mend(cuts: readonly Cut[]): void;
  clog(from: string, to: string, forMs: number): void;
  filter(from: string, to: string, type: Message['type'], forMs: number): void;
  /** The connection breaks: what is on its way is lost, and the sender is told. */
  reset(from: string, to: string): void;
  heal(): void;
}

/** A complete backup, and the last entry whose effects it contains. */
export interface Backup {
  readonly bytes: Buffer;
  readonly index: number;
}

/** Who does the work that exactly one node shall do. */
export interface Duty {
  readonly host: Host;
  readonly run: Run;
  readonly signal: AbortSignal;
}

export interface WorldOptions {
  readonly engine: EngineModule;
  readonly wire: WireCodec | null;
  /** Whether a failed assertion of the engine counts as a violation. Off in the mutation audit. */
  readonly countAssertions: boolean;
  readonly verbose: boolean;
  readonly application: Application;
  /** Has the nodes find each other, instead of being told; as many as the plan says found the cluster. */
  readonly discovery?: (host: Host, run: Run) => Discovery;
}

/** Everything there is in one run, on one virtual time. */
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
  /** The proposal that the cluster was founded by. */
  founding: string | null;
  /** The latest one that was completed. */
  backup: Backup | null;
  /** How many clusters were lost before this one. Clients put it into their names and numbers. */
  readonly epoch: number;
  readonly rng: Rng;
  readonly streams: { readonly disk: Rng; readonly network: Rng };
  readonly trace: Trace;
  readonly coverage: Coverage;
  readonly ledger: Ledger;
  readonly network: Network;
  readonly hosts: readonly Host[];
  readonly engine: EngineModule;
  /** Puts many commands in at once, on the given node or on any; set by the clients. */
  burst: (count: number, on?: Host) => void;
  /** Changes of the membership and transfers that have not settled. */
  administrative: number;
  readonly leader: Host | null;
  host(id: string): Host | undefined;
  schedule(delayMs: number, action: () => void): Scheduled;
  /** The state of this run may change in this step: it is looked at when the step is over. */
  touch(host: Host, run: Run): void;
  /** Ends the run after this step. The first violation is the one that counts. */
  violate(invariant: string, message: string): void;
  /** Lets everything happen up to the virtual time `until`. Between two steps, the caller settles all promises. */
  runUntil(until: number): Generator<void, void>;
}

/** Those who use the cluster. */
export interface Workload {
  /** Calls that have not settled, and calls that were made. */
  readonly pending: number;
  readonly calls: number;
  start(): void;
  stop(): void;
  /** Many commands at once, on the given node or on any. */
  burst(count: number, on?: Host | null): void;
  /** One write or read on this node; a plain write is one that nothing can be wrong with. */
  write(client: number, host: Host, then: () => void, timeoutMs?: number, plain?: boolean): void;
  read(client: number, host: Host, then: () => void, timeoutMs?: number): void;
  /** What was wrong with what they saw; null for nothing. */
  verdict(): string | null | Promise<string | null>;
}

/** What runs on the cluster: the simulator's own objects, or a user's state machine. */
export interface Application {
  /** Equal states may be written in other bytes, as with a time or a nonce in them. Default false. */
  readonly snapshotsMayDiffer?: boolean;
  machine(host: Host, run: Run): SimulatedMachine;
  workload(world: World): Workload;
}
