import { randomUUID } from 'node:crypto';
import type { AccessChange, AccessView, Permission } from '@raft/kv/access';
import { etcdKeysOf, permissionRange } from '@raft/kv/etcd';
import { isTooShortFrom, minSecretLength } from '@raft/security';
import type { Caller } from '../auth/caller.js';
import { Passwords } from '../auth/passwords.js';
import { tokenOf } from '../auth/tokens.js';
import { GrpcError, Status } from '../grpc/status.js';
import { etcdError, unimplemented } from '../protocol/errors.js';
import { byteStringOf, type Keys, type Requests } from '../protocol/messages.js';
import { type CallInfo, type Context, type Methods, type UnaryMethod, unary } from './method.js';

/** By the numbers of etcd's enumeration. */
const accesses = ['read', 'write', 'readwrite'] as const;

const rangeOf = ({ key, range_end }: Keys): Omit<Permission, 'access'> =>
  permissionRange({ key: byteStringOf(key), end: byteStringOf(range_end) });

const isEmpty = ({ start, end }: Omit<Permission, 'access'>): boolean => end !== null && end <= start;

function permissionOf({ perm }: Requests['AuthGrantRequest']): Permission {
  if (!perm) throw etcdError('permissionNotGiven');
  const range = rangeOf(perm);
  const access = accesses[perm.permType];
  if (range.start === '' || isEmpty(range) || access === undefined) throw etcdError('rootRequired');
  return { ...range, access };
}

function permissionMessage(permission: Permission): object {
  const { key, end } = etcdKeysOf(permission);
  const [start, range_end] = [key, end].map((text) => Buffer.from(text, 'latin1'));
  return { permType: accesses.indexOf(permission.access), key: start, range_end };
}

function checkStrength(password: string, { client }: CallInfo): void {
  if (!isTooShortFrom(client.address, password)) return;
  const next = 'set a longer one, from the machine of a member if you cannot log in';
  throw new GrpcError(
    Status.invalidArgument,
    `beyond loopback, a password needs ${minSecretLength} characters or more: ${next}`,
  );
}

/** `name`, unless it is empty. */
function given(name: string, error: Parameters<typeof etcdError>[0]): string {
  if (name === '') throw etcdError(error);
  return name;
}

const user = (name: string): string => given(name, 'userNotFound');
const role = (name: string): string => given(name, 'roleNotFound');

/** etcd's users and roles are those of the map. */
export function authMethods(context: Context): Methods {
  const { backend } = context;
  const passwords = new Passwords();

  const change = <Name extends keyof Requests>(
    type: Name,
    changeOf: (request: Requests[Name], call: CallInfo) => AccessChange | Promise<AccessChange>,
  ): UnaryMethod =>
    unary(context, ['admin', type, 'HeaderResponse'], async (request, call) => ({
      header: backend.header(await call.caller.changeUsers(await changeOf(request, call))),
    }));

  /** The current users and roles, and a header. */
  const current = async (reader: Pick<Caller, 'read'>): Promise<readonly [AccessView, object]> => {
    const { revision } = await reader.read({ op: 'status' }, 'linearizable');
    const view = backend.users ?? { enabled: false, revision: 1, users: new Map(), roles: new Map() };
    return [view, backend.header(revision)];
  };

  const list = (kind: 'users' | 'roles'): UnaryMethod =>
    unary(
      context,
      ['admin', 'Empty', kind === 'users' ? 'AuthUsersResponse' : 'AuthRolesResponse'],
      async (_, { caller }) => {
        const [view, header] = await current(caller);
        const names = [...view[kind].keys()].sort((a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b)));
        return { header, [kind]: names };
      },
    );

  const hashOf = (request: { readonly password: string; readonly hashedPassword: string }, call: CallInfo) => {
    if (request.hashedPassword !== '') throw unimplemented('A password that is already hashed');
    checkStrength(request.password, call);
    return passwords.hash(request.password, call.client);
  };

  const authenticate = async ({ name, password }: Requests['AuthUserAddRequest'], call: CallInfo): Promise<object> => {
    const [{ enabled, users }, header] = await current(backend);
    if (!enabled) throw etcdError('authNotEnabled');
    checkStrength(password, call);
    const known = users.get(name);
    if (known?.passwordHash === null) {
      throw new GrpcError(Status.unknown, 'auth: authentication failed, password was given for no password user');
    }
    const key = known && (await passwords.check(password, known.passwordHash, call.client));
    if (known === undefined || key === undefined) throw etcdError('authFailed');
    return { header, token: tokenOf({ user: name, login: known.login }, key) };
  };

  return {
    'Auth/Authenticate': unary(context, ['read', 'AuthUserAddRequest', 'AuthenticateResponse'], authenticate),
    'Auth/AuthEnable': change('Empty', () => ({ op: 'enable' })),
    'Auth/AuthDisable': change('Empty', () => ({ op: 'disable' })),
    'Auth/AuthStatus': unary(context, ['admin', 'Empty', 'AuthStatusResponse'], async (_, { caller }) => {
      const [{ enabled, revision }, header] = await current(caller);
      return { header, enabled, authRevision: revision };
    }),

    'Auth/UserAdd': change('AuthUserAddRequest', async (request, call) => ({
      op: 'addUser',
      user: given(request.name, 'userEmpty'),
      passwordHash: request.options?.no_password === true ? null : await hashOf(request, call),
    })),
    'Auth/UserChangePassword': change('AuthPasswordRequest', async (request, call) => ({
      op: 'setPassword',
      user: user(request.name),
      // As in etcd, an absent password lets nobody log in. It must not let everybody in with an empty one.
      passwordHash: await hashOf(
        { hashedPassword: request.hashedPassword, password: request.password || randomUUID() },
        call,
      ),
    })),
    'Auth/UserDelete': change('AuthUserRequest', ({ name }) => ({ op: 'removeUser', user: user(name) })),
    'Auth/UserGrantRole': change('AuthUserGrantRequest', (request) => ({
      op: 'grantRole',
      user: user(request.user),
      role: role(request.role),
    })),
    'Auth/UserRevokeRole': change('AuthUserRequest', (request) => ({
      op: 'revokeRole',
      user: user(request.name),
      role: given(request.role, 'roleNotGranted'),
    })),
    'Auth/UserList': list('users'),
    // A user may look at itself and at its own roles.
    'Auth/UserGet': unary(context, ['read', 'AuthUserRequest', 'AuthRolesResponse'], async ({ name }, { caller }) => {
      const [{ users }, header] = await current(caller);
      if (name !== caller.principal?.user) await caller.checkAdmin();
      const known = users.get(name);
      if (known === undefined) throw etcdError('userNotFound');
      return { header, roles: known.roles };
    }),

    'Auth/RoleAdd': change('AuthUserRequest', ({ name }) => ({ op: 'addRole', role: given(name, 'roleEmpty') })),
    'Auth/RoleDelete': change('AuthRoleRequest', (request) => ({ op: 'removeRole', role: role(request.role) })),
    'Auth/RoleGrantPermission': change('AuthGrantRequest', (request) => ({
      op: 'permit',
      ...permissionOf(request),
      role: role(request.name),
    })),
    'Auth/RoleRevokePermission': change('AuthRoleRequest', (request) => {
      const range = rangeOf(request);
      if (isEmpty(range)) throw etcdError('permissionNotGranted');
      return { op: 'forbid', role: role(request.role), ...range };
    }),
    'Auth/RoleList': list('roles'),
    'Auth/RoleGet': unary(context, ['read', 'AuthRoleRequest', 'AuthRoleResponse'], async (request, { caller }) => {
      const [{ users, roles }, header] = await current(caller);
      if (users.get(caller.principal?.user ?? '')?.roles.includes(request.role) !== true) await caller.checkAdmin();
      const permissions = roles.get(request.role);
      if (permissions === undefined) throw etcdError('roleNotFound');
      return { header, perm: permissions.map(permissionMessage) };
    }),
  };
}
