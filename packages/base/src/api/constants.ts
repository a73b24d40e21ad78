import type { Role } from '../contracts/configuration.js';
import type { DiscoveryChange } from '../contracts/discovery.js';
import type { MessageType as MessageTypes } from '../contracts/messages.js';
import type { BatchOp } from '../contracts/storage.js';
import type { RaftEventType as EventTypes } from './events.js';
import type { NodeStatus as NodeStatuses } from './types.js';

/** `some.dotted.name` as `someDottedName`. */
type CamelCase<T extends string> = T extends `${infer Head}.${infer Rest}`
  ? `${Head}${Capitalize<CamelCase<Rest>>}`
  : T;

/** Exactly one constant for every member of a union of strings. */
type Constants<T extends string> = { readonly [K in T as CamelCase<K>]: K };

/** See `RaftNode.role`. */
export const NodeRole: Constants<Role> = Object.freeze({
  follower: 'follower',
  candidate: 'candidate',
  leader: 'leader',
  learner: 'learner',
});
export type NodeRole = Role;

/** See `NodeInfo.status`. */
export const NodeStatus: Constants<NodeStatuses> = Object.freeze({
  active: 'active',
  inactive: 'inactive',
  suspected: 'suspected',
  failed: 'failed',
});
export type NodeStatus = NodeStatuses;

/** See `Message`. */
export const MessageType: Constants<MessageTypes> = Object.freeze({
  voteRequest: 'voteRequest',
  voteResponse: 'voteResponse',
  appendRequest: 'appendRequest',
  appendResponse: 'appendResponse',
  heartbeatRequest: 'heartbeatRequest',
  heartbeatResponse: 'heartbeatResponse',
  snapshotRequest: 'snapshotRequest',
  snapshotResponse: 'snapshotResponse',
  timeoutNowRequest: 'timeoutNowRequest',
  readIndexRequest: 'readIndexRequest',
  readIndexResponse: 'readIndexResponse',
  proposeRequest: 'proposeRequest',
  proposeResponse: 'proposeResponse',
  callRequest: 'callRequest',
  callResponse: 'callResponse',
  formation: 'formation',
});
export type MessageType = MessageTypes;

/** See `DiscoveryChange`. */
export const NodeChangeType: Constants<DiscoveryChange['type']> = Object.freeze({
  added: 'added',
  updated: 'updated',
  removed: 'removed',
});
export type NodeChangeType = DiscoveryChange['type'];

/** See `BatchOp`. */
export const BatchOpType: Constants<BatchOp['type']> = Object.freeze({
  set: 'set',
  delete: 'delete',
  deleteRange: 'deleteRange',
});
export type BatchOpType = BatchOp['type'];

/** See `RaftEvents`. */
export const RaftEventType: Constants<EventTypes> = Object.freeze({
  nodeStarted: 'node.started',
  nodeStopped: 'node.stopped',
  nodeJoined: 'node.joined',
  nodeLeft: 'node.left',
  nodeFailed: 'node.failed',
  nodeRecovered: 'node.recovered',
  leaderElected: 'leader.elected',
  leaderStepdown: 'leader.stepdown',
  leaderTransfer: 'leader.transfer',
  leaderLost: 'leader.lost',
  roleChanged: 'role.changed',
  roleFollower: 'role.follower',
  roleCandidate: 'role.candidate',
  roleLeader: 'role.leader',
  clusterFormed: 'cluster.formed',
  clusterUpdated: 'cluster.updated',
  clusterQuorumAchieved: 'cluster.quorum.achieved',
  clusterQuorumLost: 'cluster.quorum.lost',
  clusterMembershipChanged: 'cluster.membership.changed',
  logAppended: 'log.appended',
  logCommitted: 'log.committed',
  logTruncated: 'log.truncated',
  logCompacted: 'log.compacted',
  snapshotStarted: 'snapshot.started',
  snapshotCompleted: 'snapshot.completed',
  snapshotFailed: 'snapshot.failed',
  snapshotRestored: 'snapshot.restored',
  healthHealthy: 'health.healthy',
  healthUnhealthy: 'health.unhealthy',
  healthDegraded: 'health.degraded',
  healthRecovering: 'health.recovering',
  configUpdated: 'config.updated',
  configReloaded: 'config.reloaded',
  storageStalled: 'storage.stalled',
  storageFailed: 'storage.failed',
  loopStalled: 'loop.stalled',
  sessionExpired: 'session.expired',
});
export type RaftEventType = EventTypes;
