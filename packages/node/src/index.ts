export { createGuardedNode } from './guarded-node.js';
export { type JoinedCluster, type JoinedStateMachine, joinCluster } from './join.js';
export type { JoinAsClient, JoinAsMember, JoinOptions, WithStateMachine } from './join-options.js';
export type { MachineNode, WithMachines } from './machines/client.js';
export type { MachineSource } from './machines/source.js';
export type { GuardedNode } from './member/guarded.js';
export type { ClusterService, MemberStatus } from './service/api.js';
export { type StartedNode, startNode } from './start.js';
export type { StartOptions } from './start-options.js';
