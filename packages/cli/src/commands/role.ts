import { invalidArgument } from '@raft/base/helpers';
import { type AccessChange, bytePrefixRange, byteRangeText, type Permission, separatorProblem } from '@raft/kv/access';
import type { Command } from 'commander';
import type { Shell } from '../shell.js';
import { type AccessUse, collect, withAccess } from './access.js';

interface Prefixes {
  readonly read?: readonly string[];
  readonly write?: readonly string[];
  readonly readAll?: boolean;
  readonly writeAll?: boolean;
}

const accessWords = { read: 'read', write: 'only write', readwrite: 'read and write' } as const;

const rangeOf = (prefix: string): Pick<Permission, 'start' | 'end'> =>
  bytePrefixRange(Buffer.from(prefix).toString('latin1'));

const textOf = (permission: Permission): string => `${accessWords[permission.access]} ${byteRangeText(permission)}`;

/** With the same prefix in both, `write` comes last and counts. */
function permissionsOf({ read = [], write = [], readAll, writeAll }: Prefixes): Permission[] {
  // An unset variable of the shell must not grant the whole map.
  if ([...read, ...write].includes('')) {
    throw invalidArgument('a prefix is empty: for every key, use --read-all or --write-all');
  }
  const glob = [...read, ...write].find((prefix) => prefix.endsWith('*'));
  if (glob !== undefined) {
    throw invalidArgument(`a prefix is no pattern: write '${glob.replace(/\*+$/, '')}' without the *`);
  }
  const loose = [...read, ...write].map(separatorProblem).find((problem) => problem !== undefined);
  if (loose !== undefined) throw invalidArgument(loose);
  const having = (access: Permission['access'], prefixes: readonly string[], isAll = false): Permission[] =>
    [...prefixes, ...(isAll ? [''] : [])].map((prefix) => ({ ...rangeOf(prefix), access }));
  return [...having('read', read, readAll), ...having('readwrite', write, writeAll)];
}

function permissionsOfRole({ view }: AccessUse, role: string): readonly Permission[] {
  const permissions = view.roles.get(role);
  if (permissions === undefined) {
    throw invalidArgument(`there is no role '${role}': \`raft role list\` shows the roles`);
  }
  return permissions;
}

const usersOf = ({ view }: AccessUse, role: string): string[] =>
  [...view.users].flatMap(([name, { roles }]) => (roles.includes(role) ? [name] : [])).sort();

async function permit(use: AccessUse, role: string, prefixes: Prefixes, isNew: boolean): Promise<void> {
  if (role === 'root') throw invalidArgument("the role 'root' is built in, and allows everything: choose another name");
  const permissions = permissionsOf(prefixes);
  if (isNew && use.view.roles.has(role)) {
    throw invalidArgument(
      `the role '${role}' exists already: change it with \`raft role grant\` and \`raft role revoke\``,
    );
  }
  if (!isNew) permissionsOfRole(use, role);
  if (!isNew && permissions.length === 0) throw invalidArgument('give a prefix with --read or --write');
  const changes: AccessChange[] = permissions.map((permission) => ({ op: 'permit', role, ...permission }));
  const allowed = permissions.map(textOf).join(', and ') || 'do nothing yet';
  const what = isNew ? `add the role '${role}', which may ${allowed}` : `let the role '${role}' ${allowed}`;
  if (!(await use.change(what, isNew ? [{ op: 'addRole', role }, ...changes] : changes))) return;
  use.invocation.print.one('role', { name: role, permissions }, `the role '${role}' may ${allowed}`);
}

async function revoke(use: AccessUse, role: string, prefix: string): Promise<void> {
  const range = rangeOf(prefix);
  const permissions = permissionsOfRole(use, role);
  if (!permissions.some(({ start, end }) => start === range.start && end === range.end)) {
    const has = permissions.map(textOf).join(', and ') || 'do nothing';
    throw invalidArgument(`the role '${role}' has no permission on exactly ${byteRangeText(range)}. It may ${has}`);
  }
  const what = `the permission of the role '${role}' on ${byteRangeText(range)}`;
  if (await use.change(`revoke ${what}`, [{ op: 'forbid', role, ...range }])) {
    use.invocation.print.one('revoked', { name: role, ...range }, `revoked ${what}`);
  }
}

async function remove(use: AccessUse, role: string): Promise<void> {
  permissionsOfRole(use, role);
  const users = usersOf(use, role);
  const what = `remove the role '${role}'${users.length === 0 ? '' : `, and take it from ${users.join(', ')}`}`;
  if (users.length > 0 && !(await use.invocation.confirms(what))) return;
  if (await use.change(what, [{ op: 'removeRole', role }])) {
    use.invocation.print.one('removed', { name: role, users }, `removed the role '${role}'`);
  }
}

async function list(use: AccessUse): Promise<void> {
  const roles = [...use.view.roles.keys()].sort().map((name) => ({
    name,
    permissions: permissionsOfRole(use, name),
    users: usersOf(use, name),
  }));
  use.invocation.print.rows('roles', roles, {
    columns: {
      role: ({ name }) => name,
      may: ({ name, permissions }) => (name === 'root' ? 'do everything' : permissions.map(textOf).join('; ')),
      users: ({ users }) => users.join(', '),
    },
  });
}

/** Commands for the roles that confine users to some keys of the map. */
export function addRoleCommands(program: Command, { io, act }: Shell): void {
  const role = program.command('role').description('manage roles, which allow reading or writing key prefixes');
  const descriptions = { add: 'create a role', grant: 'allow a role a prefix, or change what it may do there' };
  for (const [name, description] of Object.entries(descriptions)) {
    role
      .command(name)
      .argument('<role>')
      .option('--read <prefix>', 'may read the keys with this prefix; can be repeated', collect)
      .option('--write <prefix>', 'may read and write them; can be repeated', collect)
      .option('--read-all', 'may read every key')
      .option('--write-all', 'may read and write every key')
      .description(description)
      .action(
        act((given: string, prefixes: Prefixes, command: Command) =>
          withAccess(command, io, (use) => permit(use, given, prefixes, name === 'add')),
        ),
      );
  }
  role
    .command('revoke')
    .argument('<role>')
    .argument('<prefix>', "as it was granted; '' for --read-all and --write-all")
    .description('take a prefix from a role')
    .action(
      act((name: string, prefix: string, _, command: Command) =>
        withAccess(command, io, (use) => revoke(use, name, prefix)),
      ),
    );
  role
    .command('remove')
    .argument('<role>')
    .description('delete a role, and take it from its users')
    .action(act((name: string, _, command: Command) => withAccess(command, io, (use) => remove(use, name))));
  role
    .command('list')
    .description('list the roles, with their permissions and users')
    .action(act((_, command: Command) => withAccess(command, io, list)));
}
