/**
 * Helpers for a store, transport, discovery or adapter, so that it behaves like ours.
 * @module
 */

export { isFixedHost, isLoopbackHost, isPlainOnNetwork } from './util/hosts.js';
export { checkLibrary, type Majors } from './util/library-version.js';
export { agentFor, proxyFor, viaProxy } from './util/proxy.js';
