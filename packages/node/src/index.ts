export type { MachineNode } from '@raft/client/internal';
export { type JoinedCluster, type JoinedStateMachine, joinCluster } from './join.js';
export type { JoinAsClient, JoinAsMember, JoinOptions } from './join-options.js';
export type { WithMachines } from './machines/client.js';
export type { MachineSource } from './machines/source.js';
export { type OpenBackupOptions, openBackup } from './open-backup.js';
export type { PastState } from './replay-backup.js';
export type { ClusterService, MemberStatus } from './service/api.js';
