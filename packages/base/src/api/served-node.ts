import type { MethodName } from '../client-protocol/admin-operations.js';
import type { CommandBatch } from '../commands/command-batch.js';
import type { Configuration, Role } from '../contracts/configuration.js';
import type { LogEntry } from '../contracts/entry-block.js';
import type { RaftError } from '../contracts/errors.js';
import type { CallName } from '../contracts/machine-hooks.js';
import type { StateAccess } from '../contracts/state-access.js';
import type { Codec } from '../contracts/state-machine.js';
import type { TlsListener } from '../contracts/tls.js';
import type { EventListener } from '../lifecycle/emitter.js';
import type { ReadLogOptions, TransferOptions } from './admin-options.js';
import type { RaftEvent, RaftEventType } from './events.js';
import type { HealthStatus } from './health.js';
import type { MachineCaller } from './machine-caller.js';
import type { FailedCalls } from './observer.js';
import type { MemberReport, MemberReportOptions } from './report.js';
import type {
  BackupOptions,
  CallOptions,
  ClusterInfo,
  NodeState,
  ReadOptions,
  SnapshotInfo,
  Stats,
  TransferResult,
} from './types.js';

/** The operations that a server passes on by name, with the arguments of its caller. */
type Operations = Record<MethodName, (...args: never[]) => unknown>;

/** What operators may see of the application's own state machines. It never has a payload. */
export interface MachineInsight {
  /** Undefined for a command of the map. */
  nameOfCommand(command: unknown): CallName | undefined;
  /** Undefined also for an entry that has no command. */
  nameOfEntry(entry: LogEntry): CallName | undefined;
  /** About how many bytes each state has, by the name in `MachineInfo`. An unknown size is absent. */
  sizes(): Readonly<Record<string, number>>;
}

/**
 * What the admin API, the client protocol and etcd's protocol need of a node, whatever its state machine. A `RaftNode` is one,
 * and documents these members.
 */
export interface ServedNode extends MachineCaller<never, unknown, never, unknown>, Operations {
  readonly nodeId: string;
  readonly clusterId: string;
  readonly state: NodeState;
  readonly failure: RaftError | null;
  readonly role: Role;
  readonly term: number;
  readonly leader: string | null;
  readonly isLeader: boolean;
  readonly latestSnapshot: SnapshotInfo | null;
  readonly codec: Codec<unknown>;
  readonly maxCommandBytes: number;
  readonly isEncrypted?: boolean;
  readonly defaultTimeoutsMs: { readonly write: number; readonly read: number };
  readonly access: StateAccess | undefined;
  readonly machineInsight?: MachineInsight;
  adminServerPort: number | undefined;

  applyFrame(batch: CommandBatch): void;
  countFailedCalls(calls: FailedCalls, options?: { readonly isThrottled?: boolean }): void;
  watchCertificate(listener: TlsListener): () => void;

  clusterInfo(): ClusterInfo;
  configuration(): { readonly index: number; readonly configuration: Configuration };
  stats(): Stats;
  health(): HealthStatus;
  healthCheck(options?: CallOptions): Promise<HealthStatus>;
  why(): string;
  memberReport(id: string, options?: MemberReportOptions): Promise<MemberReport>;
  addReportSection(name: string, provide: (argument: unknown) => unknown): () => void;
  readLog(options?: ReadLogOptions & CallOptions): Promise<readonly LogEntry[]>;
  events(): AsyncIterableIterator<RaftEvent>;
  on<T extends RaftEventType>(type: T, listener: EventListener<T>): unknown;
  off<T extends RaftEventType>(type: T, listener: EventListener<T>): unknown;

  barrier(options?: CallOptions): Promise<number>;
  catchUp(options?: ReadOptions): Promise<number>;
  readIndex(options?: CallOptions): Promise<number>;
  waitFor(index: number, options?: CallOptions): Promise<number>;
  transferLeadership(target?: string, options?: TransferOptions): Promise<TransferResult>;
  stepDown(options?: CallOptions): Promise<TransferResult>;
  backup(options?: BackupOptions): AsyncGenerator<Uint8Array>;
}
