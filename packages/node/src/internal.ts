/**
 * What the CLI and the long checks need of this package beyond its public API.
 * @internal
 * @module
 */
export { createMember } from './member/create.js';
export { startMember } from './member/start.js';
