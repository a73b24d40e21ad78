/**
 * What the CLI needs of this package beyond its public API.
 * @internal
 * @module
 */
export { createMember, type GuardedMember } from './member/create.js';
