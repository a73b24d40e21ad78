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

/** A failure is a result and not a rejection, so that a session repeats it exactly. */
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

/** For a caller outside the process: a password's hash becomes '', and a token's becomes its id. */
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
