/**
 * What other `@raft/*` packages and the tooling need beyond this package's public API.
 * @internal
 * @module
 */

export { planFor } from './simulator/draw-plan.js';
export { runStorageCensus } from './storage/census.js';
export { runTornWrites } from './storage/torn-writes.js';
export type { TransportMatrix } from './transport/matrix.js';
export { transportMatrix } from './transport/matrix.js';
export { heartbeat, plain, sampleMessages, snapshotChunk } from './transport/messages.js';
export { RecordingLogger } from './transport/recording-logger.js';
export { Signal } from './transport/signal.js';
export { TcpProxy } from './transport/tcp-proxy.js';
export type { Received, TestNodeOptions } from './transport/test-node.js';
export { TestNode } from './transport/test-node.js';
