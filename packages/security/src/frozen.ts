// The internal exports of 0.3.0 and earlier. Released packages import them with open ranges, so none may change. Add none.

export type { UserAccessRequest } from './access/access-control.js';
export { credentialRoleOf } from './access/certificate-role.js';
export type { UserPrincipal } from './access/token-authenticator.js';
