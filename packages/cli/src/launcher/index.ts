/**
 * The launcher behind `raft dev` and this repository's `npm start`.
 * @internal
 * @module
 */

export { parseLaunchFlags } from './flags.js';
export { type ClusterKind, type LaunchOptions, launch, limits, type Running } from './launch.js';
export { exitReasonIn } from './log-tail.js';
export type { MemberProcess } from './member-process.js';
export { busyPorts, freeBaseFor, isObject, type Layout, loopbackLayout, type MemberConfig } from './members.js';
export { type NodeProgram, runNodeProcess } from './node-process.js';
export { baseConfigOf, ProcessCluster, type ProcessClusterOptions } from './process-cluster.js';
export { messageOf, reportToLauncher } from './report.js';
export { storageTypeFor } from './storage-type.js';
export { until } from './wait.js';
