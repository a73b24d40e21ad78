import { isObject } from '../checks/fields.js';
import type { Moment } from '../engine/lease-times.js';
import { Refusal } from '../engine/refusal.js';
import { ChangeFailed, changed } from './changes.js';
import { checkUnconfined, type GuardedMap } from './guard.js';
import type { AccessModel } from './model.js';
import { tokenIdOf } from './tokens.js';
import type { AccessCommand, AccessImage, AccessResult, KvPrincipal, RequestAs } from './types.js';

export function requestAs(principal: KvPrincipal | undefined, request: unknown): unknown {
  return principal === undefined ? request : ({ type: 'as', principal, request } satisfies RequestAs);
}

/** Checks only the type of the request. The caller must still validate the principal. */
export function isRequestAs(request: unknown): request is RequestAs {
  return isObject(request) && request.type === 'as';
}

/**
 * Applies a command that changes users or roles. A failure, such as an unknown user, is returned instead of thrown. The
 * client's session caches the returned value, so a retry of the command gets exactly the same failure.
 */
export function applyAccess(
  map: GuardedMap & { access: AccessModel },
  { changes }: AccessCommand,
  { principal }: Moment,
): AccessResult {
  try {
    checkUnconfined(map, principal, 'change users or roles');
    map.access = changed(map.access, changes);
    return { revision: map.access.revision, mapRevision: map.store.changeNumber };
  } catch (error) {
    if (error instanceof ChangeFailed) return { failure: error.failure, problem: error.message };
    if (!(error instanceof Refusal && 'problem' in error.reason)) throw error;
    return { failure: error.reason.kind, problem: error.reason.problem };
  }
}

/**
 * Returns the users and roles without their secrets, for a caller outside this process. Each password hash is replaced
 * by '', and each token hash by the token's short id.
 */
export function withoutHashes({ image }: AccessModel): AccessImage {
  const users = image.users.map(
    ([name, user]) =>
      [
        name,
        { ...user, passwordHash: user.passwordHash === null ? null : '', tokens: user.tokens.map(tokenIdOf) },
      ] as const,
  );
  return { ...image, users };
}
