/**
 * What other `@raft/*` packages and the tooling need beyond this package's public API.
 * @internal
 * @module
 */

export { type PlainRequest, plainRequestOf } from './adapters/node-http.js';
export { send as sendResponse } from './adapters/send.js';
export { agentPool } from './agents.js';
export { HttpCall } from './http-call.js';
export { leaderUrlOf } from './leader-url.js';
export { isForbiddenWrite } from './rules/reject-cross-site.js';
export { responseFrom } from './web-response.js';
