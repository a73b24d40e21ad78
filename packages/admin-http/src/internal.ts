/**
 * What other `@raft/*` packages and the tooling need beyond this package's public API.
 * @internal
 * @module
 */

export { admitter } from './access/admit.js';
// Without the server, which takes much longer to load.
export { adminClient } from './client.js';
export { hasMachinesBesideMap } from './cluster/beside-map.js';
export { writeLatencyOf } from './cluster/latency.js';
export type { ClusterHistory, MemberLog } from './cluster/types.js';
