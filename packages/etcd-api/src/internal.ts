/**
 * What other `@raft/*` packages and the tooling need beyond this package's public API.
 * @internal
 * @module
 */

export { isMap } from '@raft/kv/etcd';
