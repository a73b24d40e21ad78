/**
 * What lets a store, transport, discovery or adapter behave like ours. Later versions keep these exports.
 * @module
 */

export { transportDefaults } from './api/transport-defaults.js';
export { onAbort } from './callbacks/on-abort.js';
export { toLogger } from './contracts/logger.js';
export { type Lane, laneOf } from './contracts/messages.js';
export { invalidArgument } from './errors/invalid-argument.js';
export { findLoss } from './json/json-losses.js';
export { hostAndPort, isFixedHost, isLoopbackHost } from './network/hosts.js';
export { type NamedDial, Names } from './network/names.js';
export { agentFor, proxyFor, viaProxy } from './network/proxy.js';
export { OptionRules } from './options/option-rules.js';
export { closestMatch } from './options/spelling.js';
export { Backoff } from './time/backoff.js';
export { cancellable } from './time/cancellable.js';
export { type ExactTime, epochMsOf } from './time/exact-time.js';
export { pause } from './time/pause.js';
export { checkLibrary } from './versions/library-version.js';
export { checkNodeVersion } from './versions/node-version.js';
export { release14, release15 } from './versions/release-number.js';

// The rest is no part of the promise. The packages of 0.14.0 import it from here, and a plain `npm update` gives them this
// base. Delete it when 0.14.0 is no longer the previous release.

/** @internal */
// biome-ignore lint/performance/noReExportAll: a list would repeat internal.ts
export * from './internal.js';
/** @internal */
export { withCallOptions as within } from './time/cancellable.js';
