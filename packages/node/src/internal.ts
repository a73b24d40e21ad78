/**
 * What the CLI, the example cluster and the long checks need of this package beyond its public API.
 * @internal
 * @module
 */
export { createMember, type GuardedMember } from './member/create.js';
export { startMember } from './member/start.js';
