import { LoneMap } from '../../../../tooling/vitest/lone-map.ts';
import { bytePrefixRange, changeAccess } from '../../src/access/index.ts';
import { KvClient } from '../../src/index.ts';

export const permit = (role, prefix, access = 'readwrite') => ({
  op: 'permit',
  role,
  access,
  ...bytePrefixRange(Buffer.from(prefix).toString('latin1')),
});

/** The changes that make a user with a role of the same name. */
export const userWith = (user, ...permissions: [prefix: string, access?: string][]) => [
  { op: 'addRole', role: user },
  ...permissions.map(([prefix, access]) => permit(user, prefix, access)),
  { op: 'addUser', user },
  { op: 'grantRole', user, role: user },
];

/** The map as a server shows it to a principal. */
export function nodeOf(map: LoneMap, principal) {
  const as = (request) =>
    map.machine.access.as(typeof principal === 'string' ? { user: principal } : principal, request);
  return {
    apply: (command) => map.apply(as(command)),
    applyMany: (commands) => map.applyMany(commands.map(as)),
    read: (query) => map.read(as(query)),
    open: (query, from = 1, notify = () => {}) => map.machine.openWatch(as(query), { from, notify }),
  };
}

export const clientOf = (map: LoneMap, principal) => new KvClient(nodeOf(map, principal));

/** A map with the users `a` and `b`, who may read and write `a/` and `b/`. */
export async function sharedMap(): Promise<LoneMap> {
  const map = new LoneMap();
  await changeAccess(map, [...userWith('a', ['a/']), ...userWith('b', ['b/'])]);
  return map;
}
