/**
 * What other `@raft/*` packages and the tooling need beyond this package's public API.
 * @internal
 * @module
 */

export type { UserAccessRequest } from './access/access-control.js';
export { credentialRoleOf } from './access/certificate-role.js';
export { isTooShortFrom, minSecretLength } from './access/strength.js';
export { readCertificateFile } from './certificates/read-files.js';
export { parseEncryptionKey } from './encryption/key.js';
