import { invalidArgument } from '@raft/base/helpers';
import { type AccessChange, type AccessUser, newUserToken } from '@raft/kv/access';
import type { Command } from 'commander';
import type { Shell } from '../shell.js';
import { type AccessUse, collect, withAccess } from './access.js';

function userOf({ view }: AccessUse, name: string): AccessUser {
  const user = view.users.get(name);
  if (user === undefined) throw invalidArgument(`there is no user '${name}': \`raft user list\` shows the users`);
  return user;
}

function granting({ view }: AccessUse, user: string, role: string): AccessChange {
  if (role === 'root' || view.roles.has(role)) return { op: 'grantRole', user, role };
  throw invalidArgument(`there is no role '${role}': create it with \`raft role add\``);
}

async function add(use: AccessUse, user: string, roles: readonly string[]): Promise<void> {
  if (use.view.users.has(user)) throw invalidArgument(`the user '${user}' exists already`);
  const changes = roles.map((role) => granting(use, user, role));
  const what = `the user '${user}' with ${roles.length === 0 ? 'no role' : `the roles ${roles.join(', ')}`}`;
  if (!(await use.change(`add ${what}`, [{ op: 'addUser', user }, ...changes]))) return;
  use.invocation.print.one('user', { name: user, roles }, `added ${what}`);
  use.invocation.io.noteLine(
    `give it a credential with \`raft user add-token\` or \`raft certs issue --role user\`. One with the role read, write or admin is not confined, whatever its name`,
  );
}

async function grant(use: AccessUse, user: string, role: string): Promise<void> {
  userOf(use, user);
  if (await use.change(`give the user '${user}' the role '${role}'`, [granting(use, user, role)])) {
    use.invocation.print.one('granted', { name: user, role }, `the user '${user}' has the role '${role}'`);
  }
}

async function revoke(use: AccessUse, user: string, role: string): Promise<void> {
  if (!userOf(use, user).roles.includes(role)) {
    throw invalidArgument(`the user '${user}' does not have the role '${role}'`);
  }
  if (await use.change(`take the role '${role}' from the user '${user}'`, [{ op: 'revokeRole', user, role }])) {
    use.invocation.print.one('revoked', { name: user, role }, `the user '${user}' no longer has the role '${role}'`);
  }
}

async function addToken(use: AccessUse, user: string): Promise<void> {
  userOf(use, user);
  const { token, hash, id } = newUserToken();
  if (!(await use.change(`add a token to the user '${user}'`, [{ op: 'addToken', user, hash }]))) return;
  use.invocation.print.one('token', { name: user, id, token }, token);
  use.invocation.io.noteLine(`this is token ${id} of '${user}'. Store it now: the cluster keeps only its hash`);
}

async function removeToken(use: AccessUse, user: string, id: string): Promise<void> {
  const { tokens } = userOf(use, user);
  // The argument is not repeated, because it may be the token itself.
  if (!tokens.includes(id)) {
    throw invalidArgument(`the user '${user}' has no token with this id. Its ids are: ${tokens.join(', ') || 'none'}`);
  }
  if (await use.change(`remove token ${id} of the user '${user}'`, [{ op: 'removeToken', user, id }])) {
    use.invocation.print.one('removed', { name: user, id }, `removed token ${id} of the user '${user}'`);
  }
}

async function remove(use: AccessUse, user: string): Promise<void> {
  userOf(use, user);
  const what = `remove the user '${user}' and its tokens`;
  if ((await use.invocation.confirms(what)) && (await use.change(what, [{ op: 'removeUser', user }]))) {
    use.invocation.print.one('removed', { name: user }, `removed the user '${user}'; its keys stay`);
  }
}

async function list(use: AccessUse): Promise<void> {
  const users = [...use.view.users.keys()].sort().map((name) => {
    const { roles, tokens, passwordHash } = userOf(use, name);
    return { name, roles, tokens, hasPassword: passwordHash !== null };
  });
  use.invocation.print.rows('users', users, {
    columns: {
      user: ({ name }) => name,
      roles: ({ roles }) => roles.join(', '),
      tokens: ({ tokens }) => tokens.join(', '),
      password: ({ hasPassword }) => (hasPassword ? 'yes' : 'no'),
    },
  });
}

/** Commands for the users of the map. */
export function addUserCommands(program: Command, { io, act }: Shell): void {
  const user = program.command('user').description('manage users, which are confined to the prefixes of their roles');
  const define = (usage: string, description: string, work: (use: AccessUse, ...args: string[]) => Promise<void>) =>
    user
      .command(usage)
      .description(description)
      .action(
        act((...args: unknown[]) => {
          const command = args.at(-1) as Command;
          return withAccess(command, io, (use) => work(use, ...command.args));
        }),
      );
  user
    .command('add')
    .argument('<user>')
    .option('--role <role>', 'a role of the user; can be repeated', collect)
    .description('create a user')
    .action(
      act((name: string, { role = [] }: { role?: string[] }, command: Command) =>
        withAccess(command, io, (use) => add(use, name, role)),
      ),
    );
  define('grant <user> <role>', 'give a user a role', grant);
  define('revoke <user> <role>', 'take a role from a user', revoke);
  define('add-token <user>', 'create a token for a user, and print it', addToken);
  define('remove-token <user> <id>', 'revoke a token', removeToken);
  define('remove <user>', 'delete a user, which ends its access', remove);
  define('list', 'list the users, with their roles and the ids of their tokens', list);
}
