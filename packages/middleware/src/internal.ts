/**
 * What other `@raft/*` packages and the tooling need beyond this package's public API.
 * @internal
 * @module
 */

export { send as sendResponse } from './adapters/node-http.js';
export { leaderUrlOf } from './leader-url.js';
