/** The contracts, errors and types that all `@raft` packages share. */

export type {
  AddNodeOptions,
  MembershipOptions,
  ReachOptions,
  ReadLogOptions,
  TransferOptions,
} from './api/admin-options.js';
export type {
  AppendEntriesRequest,
  AppendEntriesResponse,
  ConsensusEvent,
  ConsensusEventType,
  ConsensusStats,
  EventOf,
  HealthStatusEvent,
  InstallSnapshotRequest,
  InstallSnapshotResponse,
  LeaderElectedEvent,
  MembershipChangedEvent,
  NodeChangeEvent,
  PeerConfig,
  QuorumStatusEvent,
  RaftStats,
  RequestVoteRequest,
  RequestVoteResponse,
  RoleChangedEvent,
  SnapshotEvent,
} from './api/aliases.js';
export { BatchOpType, MessageType, NodeChangeType, NodeRole, NodeStatus, RaftEventType } from './api/constants.js';
export type { MembershipAction, QuorumStatus, RaftEvent, RaftEvents } from './api/events.js';
export type { HealthCheck, HealthFinding, HealthLevel, HealthProbe, HealthStatus } from './api/health.js';
export type { CommandSession, MachineCaller } from './api/machine-caller.js';
export type {
  AcknowledgedAppend,
  AppliedBatch,
  CallBatch,
  DurableWrite,
  EntryRange,
  FailedCalls,
  FinishedCalls,
  FinishedRead,
  ObservedSpan,
  Observer,
  SentAppend,
  SpanAttributes,
  SpanEnd,
  TracedStep,
} from './api/observer.js';
export type { MemberLink, MemberReport, MemberReportOptions } from './api/report.js';
export type { ServedNode } from './api/served-node.js';
export { defaultTuning, type OptionChange, type OptionChanges, type RaftTuning } from './api/tuning.js';
export type {
  ApplyOptions,
  ApplyResult,
  BackupOptions,
  CallOptions,
  ClusterInfo,
  ClusterWarning,
  Consistency,
  ExternalState,
  MachineInfo,
  MembershipResult,
  NewMember,
  NodeInfo,
  NodeState,
  NumberingSession,
  ReadOptions,
  ReadResult,
  SessionCommand,
  SnapshotInfo,
  SnapshotResult,
  Stats,
  StopOptions,
  TransferResult,
} from './api/types.js';
export type { WatchBatch, WatchOptions } from './api/watch.js';
export { jsonCodec, rawCodec } from './commands/codecs.js';
export type {
  AccessControl,
  AccessRequest,
  AccessRole,
  AnyPrincipal,
  AuditRecord,
  MonitorAccessRequest,
  Principal,
  UserAccessRequest,
  UserPrincipal,
} from './contracts/access-control.js';
export type { Clock, Random, Timer } from './contracts/clock.js';
export type { Command } from './contracts/command.js';
export type { Configuration, Member, Role } from './contracts/configuration.js';
export type {
  BootstrapRecord,
  DiscoveredNode,
  Discovery,
  DiscoveryChange,
  DiscoveryDescription,
} from './contracts/discovery.js';
export { EntryBlock, EntryType, type EntryTypeName, type LogEntry, type Proposal } from './contracts/entry-block.js';
export type { EntryContext } from './contracts/entry-context.js';
export {
  CommandRejected,
  isFatal,
  isIndeterminate,
  isNoLeaderError,
  isNoQuorumError,
  isNotLeaderError,
  isRetryable,
  isStaleTermError,
  LeadershipLostError,
  NoLeaderError,
  NoQuorumError,
  NotLeaderError,
  RaftError,
  type RaftErrorCode,
  type RaftErrorJson,
  type RaftErrorOptions,
  raftErrorCodes,
  StaleTermError,
  TimeoutError,
} from './contracts/errors.js';
export { type AnyLogger, type Logger, type LoggerLike, type LogMethod, silentLogger } from './contracts/logger.js';
export type { Attachment } from './contracts/machine-hooks.js';
export type {
  AppendRequest,
  AppendResponse,
  CallRequest,
  CallResponse,
  ConsensusMessage,
  FormationMessage,
  FormationProposal,
  ForwardedCommand,
  HeartbeatRequest,
  HeartbeatResponse,
  Message,
  ProposeRequest,
  ProposeResponse,
  ReadIndexRequest,
  ReadIndexResponse,
  SnapshotMetadata,
  SnapshotRequest,
  SnapshotResponse,
  TimeoutNowRequest,
  VoteRequest,
  VoteResponse,
} from './contracts/messages.js';
export type {
  AppliedEntry,
  Codec,
  SnapshotContext,
  StateMachine,
  WatchContext,
  Watcher,
} from './contracts/state-machine.js';
export type { BatchOp, DiskSpace, KeyValue, RangeOptions, Storage, WriteOptions } from './contracts/storage.js';
export type { TlsCredentials, TlsListener, TlsOptions, TlsSource } from './contracts/tls.js';
export type {
  AddressProblem,
  LocalIdentity,
  LossCause,
  NodeDescription,
  PeerAddress,
  PeerLimits,
  PeerTransportStats,
  Sender,
  Traffic,
  Transport,
  TransportContext,
  TransportStats,
} from './contracts/transport.js';
export { systemClock, systemRandom } from './time/system-clock.js';
