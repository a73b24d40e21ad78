/**
 * How the `raft` command reaches the member of a directory.
 * @internal
 * @module
 */
export { readRecord } from '../directory/record.js';
export { isServed } from './address.js';
export { adminSocket, mapClient } from './operator.js';
