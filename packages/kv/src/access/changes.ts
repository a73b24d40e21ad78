import type { KeyRange } from '../store/key-range.js';
import { AccessModel, rootRole } from './model.js';
import { byStart } from './ranges.js';
import { tokenIdOf } from './tokens.js';
import type { AccessChange, AccessFailure, AccessUser, Permission } from './types.js';
import { byteRangeText } from './words.js';

/**
 * The maximum length of the users and roles as JSON. It decides the results of commands, so it must be equal in every
 * release that has application version 3.
 */
const maxModelLength = 2 * 1024 * 1024;
const rootUser = 'root';

export class ChangeFailed extends Error {
  constructor(
    readonly failure: AccessFailure,
    problem: string,
  ) {
    super(problem);
  }
}

/** Applies validated changes to a copy of the users and roles, and returns that copy. Throws `ChangeFailed`. */
export function changed(model: AccessModel, changes: readonly AccessChange[]): AccessModel {
  const draft = new Draft(model);
  for (const change of changes) draft.make(change);
  const isRevised = changes.some(({ op }) => op !== 'enable' && op !== 'disable');
  const next = new AccessModel(draft.enabled, model.revision + Number(isRevised), draft.users, draft.roles);
  if (JSON.stringify(next.image).length <= maxModelLength) return next;
  throw new ChangeFailed('tooLarge', 'users and roles may take at most 2 MiB: remove some, or use shorter prefixes');
}

class Draft {
  enabled: boolean;
  readonly users: Map<string, AccessUser>;
  readonly roles: Map<string, readonly Permission[]>;
  readonly #revision: number;

  constructor({ enabled, revision, users, roles }: AccessModel) {
    this.enabled = enabled;
    this.users = new Map(users);
    this.roles = new Map(roles);
    this.#revision = revision + 1;
  }

  make(change: AccessChange): void {
    if ('user' in change && change.user !== undefined) this.#changeUser(change);
    else if ('role' in change && change.role !== undefined) this.#changeRole(change as RoleChange);
    else this.enabled = change.op === 'enable';
    if (this.enabled) this.#checkRoot(change);
  }

  /** While authentication is enabled, a root user must exist. Otherwise nobody could disable it again. */
  #checkRoot({ op }: AccessChange): void {
    const root = this.users.get(rootUser);
    if (root?.roles.includes(rootRole) === true) return;
    const failure = op !== 'enable' ? 'rootRequired' : root === undefined ? 'rootUserMissing' : 'rootRoleMissing';
    throw new ChangeFailed(failure, "etcd's authentication needs the user 'root' with the role 'root'");
  }

  #changeUser(change: Extract<AccessChange, { readonly user: string }>): void {
    const name = change.user;
    const user = this.users.get(name);
    if (change.op === 'addUser') {
      if (user !== undefined) throw new ChangeFailed('userExists', `the user '${name}' exists already`);
      this.users.set(name, { roles: [], passwordHash: change.passwordHash ?? null, login: this.#revision, tokens: [] });
    } else if (user === undefined) throw new ChangeFailed('userNotFound', `there is no user '${name}'`);
    else if (change.op === 'removeUser') this.users.delete(name);
    else this.users.set(name, { ...user, ...this.#fieldsAfter(user, change) });
  }

  #fieldsAfter({ roles, tokens }: AccessUser, change: UserEdit): Partial<AccessUser> {
    switch (change.op) {
      case 'setPassword':
        return { passwordHash: change.passwordHash, login: this.#revision };
      case 'grantRole':
        if (change.role !== rootRole) this.#permissionsOf(change.role);
        return { roles: [...new Set([...roles, change.role])].sort() };
      case 'revokeRole':
        if (roles.includes(change.role)) return { roles: roles.filter((role) => role !== change.role) };
        throw new ChangeFailed('roleNotGranted', `the user '${change.user}' does not have the role '${change.role}'`);
      case 'addToken':
        return { tokens: [...new Set([...tokens, change.hash])] };
      case 'removeToken': {
        const others = tokens.filter((hash) => tokenIdOf(hash) !== change.id);
        if (others.length < tokens.length) return { tokens: others };
        throw new ChangeFailed('tokenNotFound', `the user '${change.user}' has no token ${change.id}`);
      }
    }
  }

  #changeRole(change: RoleChange): void {
    const { role } = change;
    if (change.op === 'addRole') {
      if (this.roles.has(role)) throw new ChangeFailed('roleExists', `the role '${role}' exists already`);
      this.roles.set(role, []);
      return;
    }
    const permissions = this.#permissionsOf(role);
    if (change.op !== 'permit' && change.op !== 'forbid') return this.#removeRole(role);
    const { start, end }: KeyRange = change;
    const others = permissions.filter((one) => one.start !== start || one.end !== end);
    if (change.op === 'permit') others.push({ start, end, access: change.access });
    else if (others.length === permissions.length) {
      throw new ChangeFailed(
        'permissionNotGranted',
        `the role '${role}' has no permission on ${byteRangeText(change)}`,
      );
    }
    this.roles.set(role, others.sort(byStart));
  }

  #removeRole(role: string): void {
    this.roles.delete(role);
    for (const [name, user] of this.users) {
      if (user.roles.includes(role)) this.users.set(name, { ...user, roles: user.roles.filter((one) => one !== role) });
    }
  }

  #permissionsOf(role: string): readonly Permission[] {
    const permissions = this.roles.get(role);
    if (permissions === undefined) throw new ChangeFailed('roleNotFound', `there is no role '${role}'`);
    return permissions;
  }
}

type UserEdit = Exclude<Extract<AccessChange, { readonly user: string }>, { readonly op: 'addUser' | 'removeUser' }>;
type RoleChange = Exclude<Extract<AccessChange, { readonly role: string }>, { readonly user: string }>;
