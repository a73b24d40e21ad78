/**
 * The map's users and roles, for the servers and the CLI. Not for applications.
 * @module
 */

export { accessViewOf, changeAccess, readAccess } from '../client/users.js';
export { bytePrefixRange } from './ranges.js';
export { separatorProblem } from './separators.js';
export { newUserToken } from './tokens.js';
export type {
  AccessChange,
  AccessFailure,
  AccessResult,
  AccessUser,
  AccessView,
  KvPrincipal,
  Permission,
} from './types.js';
export { byteRangeText } from './words.js';
