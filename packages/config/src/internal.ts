/**
 * What other `@raft/*` packages and the tooling need beyond this package's public API.
 * @internal
 * @module
 */

export { describeConfig } from './describe.js';
export { configJsonSchema } from './json-schema.js';
export type { ConfigGroup, ConfigKey } from './reference.js';
export { configReference } from './reference.js';
