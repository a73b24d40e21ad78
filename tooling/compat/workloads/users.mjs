import { longMs } from './recipes.mjs';

/**
 * Every change of users and roles, and commands on behalf of a user. It leaves a user who is named after the round, and confined
 * to the prefix `ROUND/tenant/`.
 * @param {import('../checkout.mjs').Loader} load
 * @param {import('./index.mjs').GoldenNode} node
 * @param {import('./index.mjs').Round} round
 */
export async function writeUsers(load, node, round) {
  const { bytePrefixRange, changeAccess, newUserToken } = await load('kv/access/index');
  const [user, role, prefix] = [round, round, `${round}/tenant/`];
  const [kept, revoked] = [newUserToken(), newUserToken()];
  /** @type {import('@raft/kv/access').AccessChange[]} */
  const changes = [
    { op: 'disable' },
    { op: 'enable' },
    { op: 'addUser', user: 'root' },
    { op: 'addRole', role: 'root' },
    { op: 'grantRole', user: 'root', role: 'root' },
    { op: 'addUser', user, passwordHash: 'first' },
    { op: 'setPassword', user, passwordHash: 'second' },
    { op: 'addRole', role },
    { op: 'permit', role, access: 'readwrite', ...bytePrefixRange(prefix) },
    { op: 'permit', role, access: 'read', ...bytePrefixRange('größe/') },
    { op: 'permit', role, access: 'write', ...bytePrefixRange('other/') },
    { op: 'forbid', role, ...bytePrefixRange('other/') },
    { op: 'grantRole', user, role },
    { op: 'addToken', user, hash: kept.hash },
    { op: 'addToken', user, hash: revoked.hash },
    { op: 'removeToken', user, id: revoked.id },
    { op: 'addUser', user: 'gone' },
    { op: 'addRole', role: 'gone' },
    { op: 'grantRole', user, role: 'gone' },
    { op: 'grantRole', user: 'gone', role },
    { op: 'revokeRole', user: 'gone', role },
    { op: 'removeRole', role: 'gone' },
    { op: 'removeUser', user: 'gone' },
    { op: 'enable' },
  ];
  for (const change of changes) await changeAccess(node, [change]);
  const requests = [
    { type: 'set', key: `${prefix}own`, value: 1 },
    { type: 'set', key: 'other/key', value: 1 },
    { type: 'grant', ttlMs: longMs },
    { type: 'txn', then: [{ type: 'push', queue: 'own', namespace: prefix, value: 1 }] },
    { type: 'txn', then: [{ type: 'push', queue: 'other', value: 1 }] },
    { type: 'limit', quotaBytes: 1 },
    { type: 'access', changes: [{ op: 'disable' }] },
  ];
  for (const principal of [{ user, token: kept.id }, { user, token: revoked.id }, { user: null }]) {
    // Rejections are recorded like results.
    for (const request of requests)
      await node.apply(/** @type {never} */ ({ type: 'as', principal, request })).catch(() => {});
  }
  return { tokenIds: { kept: kept.id, revoked: revoked.id } };
}
