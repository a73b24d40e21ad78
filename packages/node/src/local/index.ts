/**
 * How the `raft` command reaches the member of a directory.
 * @internal
 * @module
 */
export { readRecord } from '../directory/record.js';
export { unusedMarkerOf } from '../directory/unused-store.js';
export { isServed } from './address.js';
export { adminSocket, mapClient } from './operator.js';
