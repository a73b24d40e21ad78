/**
 * What other `@raft/*` packages and the tooling need beyond this package's public API.
 * @internal
 * @module
 */

export type { MetricName } from './catalogue.js';
export { aliases } from './catalogue.js';
export { CommandTraces } from './command-traces.js';
export { tracingObserver } from './traces.js';
