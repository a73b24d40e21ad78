/**
 * What other `@raft/*` packages and the tooling need beyond this package's public API.
 * @internal
 * @module
 */

export { agentPool } from './agents.js';
export { HttpCall } from './http-call.js';
export { responseFrom } from './web-response.js';
