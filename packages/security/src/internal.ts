/**
 * What other `@raft/*` packages and the tooling need beyond this package's public API.
 * @internal
 * @module
 */

export { readCertificateFile } from './certificates/read-files.js';
export { encryptHistory } from './encryption/backup.js';
export { parseEncryptionKey } from './encryption/key.js';
