/** What users may do on etcd's port, where etcd is no reference. */
import { Agent, request } from 'node:https';
import { inspect } from 'node:util';
import { RaftError } from '@raft/core';
import { changeAccess, readAccess } from '@raft/kv/access';
import { createAuthority, issueCertificate, issueClientCertificate } from '@raft/security';
import { Etcd3 } from 'etcd3';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { Passwords } from '../src/auth/passwords.ts';
import { routes } from '../src/http/routes.ts';
import { bytes, startCluster } from './cluster.ts';
import { another } from './connections.ts';
import { decoded, get, open, post } from './gateway.ts';

vi.setConfig({ testTimeout: 60_000 });
const audit = [];
const logger = { debug() {}, warn() {}, error() {}, info: (fields) => fields.audit && audit.push(fields.audit) };
const cluster = await startCluster(3, { logger });
const { members } = cluster;
const [{ url, node, kv, machine }] = members;
afterAll(cluster.stop);

const key = (text: string) => ({ key: bytes(text) });
const prefix = (text: string) => ({ key: bytes(`${text}/`), range_end: bytes(`${text}0`) });
const logIn = async (name: string) => {
  const { token } = (await post(url, 'auth/authenticate', { name, password: `${name}'s password` })).body;
  return { headers: { authorization: token } };
};
const spyOnProposals = () => vi.spyOn(Object.getPrototypeOf(node.session()), 'apply');
await post(url, 'lease/grant', { ID: 1, TTL: 600 });
const { leader } = (await post(url, 'election/campaign', { name: bytes('theirs'), lease: 1, value: bytes('secret') }))
  .body;
for (const name of ['root', 'app']) await post(url, 'auth/user/add', { name, password: `${name}'s password` });
const permission = { op: 'permit', role: 'team', start: 'ours/', end: 'ours0', access: 'readwrite' };
await changeAccess(node, [
  { op: 'addRole', role: 'team' },
  permission,
  { op: 'grantRole', user: 'app', role: 'team' },
  { op: 'grantRole', user: 'root', role: 'root' },
]);
const earlyWatch = open(url, 'watch', { create_request: prefix('theirs') });
await earlyWatch.messages(1);
await post(url, 'auth/enable');
const root = await logIn('root');
const app = await logIn('app');
await post(url, 'lease/grant', { ID: 2, TTL: 600 }, root);

describe('a credential that is confined to one prefix', () => {
  const denied = 'is denied';
  const harmless = 'learns nothing';
  const name = bytes('theirs');
  const ofLeases = {
    'lease/revoke': [denied, { ID: 1 }, { ID: 2 }],
    'lease/timetolive': [denied, { ID: 1, keys: true }, { ID: 2 }],
    'lease/leases': [harmless, {}],
  };
  const adminOnly = (paths: string) =>
    paths.split(' ').map((path) => [path, [denied, { name: 'root', user: 'app', role: 'root' }]]);
  /** For each route, requests that reach for what belongs to others. */
  const cases = {
    'kv/range': [denied, prefix('theirs'), { key: bytes('ours/'), range_end: bytes('\0'), count_only: true }],
    'kv/put': [denied, key('theirs/1'), { ...key('ours/a'), lease: 1 }],
    'kv/deleterange': [denied, prefix('theirs')],
    'kv/txn': [
      denied,
      { compare: [key('theirs/1')] },
      { failure: [{ request_txn: { success: [{ request_put: key('x') }] } }] },
    ],
    'kv/compaction': [denied, { revision: 2 }],
    watch: [denied, { create_request: { ...prefix('theirs'), start_revision: 1 } }],
    'lease/grant': [harmless, { ID: 1, TTL: 5 }],
    'lease/keepalive': [denied, { ID: 1 }, { ID: 2 }],
    ...ofLeases,
    ...Object.fromEntries(Object.entries(ofLeases).map(([path, one]) => [`kv/${path}`, one])),
    'cluster/member/list': [harmless, {}],
    'maintenance/status': [harmless, {}],
    'maintenance/alarm': [denied, { action: 'DEACTIVATE', alarm: 'NOSPACE' }],
    'lock/lock': [denied, { name, lease: 1 }, { name: bytes('ours/lock'), lease: 1 }],
    'lock/unlock': [denied, { key: leader.key }],
    'election/campaign': [denied, { name, lease: 1 }],
    'election/proclaim': [denied, { leader }],
    'election/resign': [denied, { leader }],
    'election/leader': [denied, { name }],
    'election/observe': [denied, { name }],
    'auth/authenticate': [harmless, { name: 'nobody' }],
    ...Object.fromEntries([
      ...adminOnly('maintenance/defragment maintenance/hash maintenance/hashkv maintenance/snapshot'),
      ...adminOnly('maintenance/transfer-leadership auth/enable auth/disable auth/status'),
      ...adminOnly('add changepw delete grant revoke list get'.replace(/\w+/g, 'auth/user/$&')),
      ...adminOnly('add delete grant revoke list get'.replace(/\w+/g, 'auth/role/$&')),
    ]),
  };

  it('is tried on every route, and the routes have every method that is served', async () => {
    expect(Object.keys(cases).sort()).toEqual([...routes.keys()].sort());
    const served = (await get(url, '/metrics')).body.matchAll(
      /^grpc_server_started.*method="(\w+)",grpc_service="([^"]+)"/gm,
    );
    const methods = Array.from(served, ([, method, service]) => `${service.replace('etcdserverpb.', '')}/${method}`);
    const health = ['Check', 'Watch'].map((method) => `grpc.health.v1.Health/${method}`);
    expect(new Set(methods)).toEqual(new Set([...Array.from(routes.values(), ({ method }) => method), ...health]));
  });

  it.each([
    ['a user', app, 'permission denied'],
    ['no user', {}, 'user name is empty'],
    [
      'a forged token',
      { headers: { authorization: app.headers.authorization.replace(/^[^.]+/, 'cm9vdA') } },
      'invalid auth token',
    ],
  ])('reads, counts and changes nothing else: %s', async (who, options, error) => {
    const state = async () => [machine.digest(), (await readAccess(node)).revision];
    const before = await state();
    const proposed = spyOnProposals();
    for (const [path, [expected, ...requests]] of Object.entries(cases)) {
      for (const one of requests) {
        using call = open(url, path, one, options);
        const text = JSON.stringify(routes.get(path).streams ? await call.messages(1) : await call.done);
        if (expected === denied) expect(text, path).toContain(`etcdserver: ${error}`);
        else expect(text, path).not.toMatch(/"ID":"[12]"|"dbSize":"\d\d|dGhlaXJz|"token"/);
      }
    }
    expect((await get(url, '/metrics', options)).body).not.toMatch(/^etcd_mvcc/m);
    expect(await state()).toEqual(before);
    expect(proposed.mock.calls.some(([command]) => command.type === 'as')).toBe(who === 'a user');
  });

  it('has its own keys, leases and locks through gRPC on every member, while root has all', async () => {
    for (const member of members) {
      const client = new Etcd3({ hosts: member.url, auth: { username: 'app', password: "app's password" } });
      onTestFinished(() => client.close());
      expect(await client.lock('ours/lock').do(() => 'held')).toBe('held');
      await expect(client.get('theirs/1').string()).rejects.toThrow('permission denied');
    }
    expect((await post(url, 'lock/lock', { name: bytes('ours/service') }, app)).status).toBe(200);
    expect(decoded((await post(url, 'election/leader', { name }, root)).body.kv.value)).toBe('secret');
    expect((await get(url, '/metrics', root)).body).toMatch(/^etcd_mvcc_db_total_size_in_bytes \d\d/m);
  });
});

it('an open watch or observer ends when Auth is enabled, or its permission is revoked', async () => {
  expect((await earlyWatch.messages(2))[1].error.message).toContain('user name is empty');
  earlyWatch.close();
  await post(url, 'election/campaign', { name: bytes('ours/chair') }, app);
  using watch = open(members[1].url, 'watch', { create_request: key('ours/watched') }, app);
  using observer = open(members[2].url, 'election/observe', { name: bytes('ours/chair') }, app);
  await Promise.all([watch.messages(1), observer.messages(1)]);
  await post(url, 'auth/role/revoke', { role: 'team', ...prefix('ours') }, root);
  onTestFinished(() => changeAccess(node, [permission]));
  await kv.set('ours/watched', 1);
  expect((await watch.messages(2))[1].result).toMatchObject({
    canceled: true,
    cancel_reason: expect.stringContaining('permission denied'),
  });
  expect((await observer.done).body.error.message).toBe('etcdserver: permission denied');
});

it('no password reaches the log or the audit log, which names users and keys', async () => {
  const proposed = spyOnProposals();
  audit.length = 0;
  await post(url, 'auth/user/add', { name: 'new', password: 'hunter2' }, root);
  await post(url, 'kv/put', { ...key('ours/a'), value: bytes('"hunter2"') }, app);
  await post(url, 'kv/put', key('theirs/a'), app);
  expect(inspect(proposed.mock.calls[0], { depth: 9 })).toMatch(/^(?!.*hunter2).*passwordHash: 'scrypt/s);
  expect(audit).toMatchObject([
    { who: 'root', what: '/etcdserverpb.Auth/UserAdd', changes: ['addUser user "new"'], result: 'ok' },
    { who: 'app', from: '127.0.0.1', changes: ['set "ours/a"'], result: 'ok' },
    { who: 'app', what: '/etcdserverpb.KV/Put', result: 'RAFT_FORBIDDEN' },
  ]);
  expect(JSON.stringify(audit)).not.toContain('hunter2');
  const hashed = await post(url, 'auth/user/add', { name: 'hashed', hashedPassword: 'JDJh' }, root);
  expect([hashed.status, (await post(url, 'auth/role/add', { name: '\n' }, root)).status]).toEqual([501, 400]);
});

it('a token is valid on a member that has not yet seen its user, and expires after a day', async () => {
  const behind = members.find((member) => !member.node.isLeader && member.node !== node);
  cluster.network.isolate(behind.node.nodeId);
  await post(url, 'auth/user/add', { name: 'late', password: "late's password" }, root);
  const late = await logIn('late');
  const self = () => post(behind.url, 'auth/user/get', { name: 'late' }, late);
  const read = vi.spyOn(behind.node, 'read');
  const answer = self();
  await eventually(() => expect(read).toHaveBeenCalled());
  cluster.network.heal();
  expect((await answer).status).toBe(200);
  const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 24 * 60 * 60_000 + 1);
  onTestFinished(() => now.mockRestore());
  expect((await self()).body.error).toBe('etcdserver: invalid auth token');
});

it('a member that has not replayed its log up to the users lets no anonymous write through', async () => {
  const { access } = node;
  const stale = vi.spyOn(node, 'access', 'get').mockReturnValue({ ...access, isAvailable: false, view: undefined });
  onTestFinished(() => stale.mockRestore());
  expect((await post(url, 'kv/put', key('sneaked'))).body.error).toBe('etcdserver: user name is empty');
});

it('a server that has started serves a user only once its member has caught up', async () => {
  const server = await another(members[0]);
  const { read } = node;
  const stale = () => post(server.url, 'kv/range', { ...key('ours/a'), serializable: true }, app);
  const noQuorum = (query, options) =>
    options.consistency === 'local'
      ? read.call(node, query, options)
      : Promise.reject(new RaftError('RAFT_STOPPED', 'no'));
  const cutOff = vi.spyOn(node, 'read').mockImplementation(noQuorum);
  expect((await stale()).status).toBe(503);
  cutOff.mockRestore();
  expect((await stale()).status).toBe(200);
  vi.spyOn(node, 'read').mockImplementation(noQuorum);
  expect((await stale()).status).toBe(200);
});

it('a certificate limits its user, stands for one, or keeps its role', async () => {
  const authority = await createAuthority({ keyBits: 2048 });
  const [tls, user, writer, monitor] = await Promise.all([
    issueCertificate({ authority, nodeId: 'app', hosts: ['127.0.0.1'] }),
    issueClientCertificate({ authority, name: 'app', role: 'user' }),
    issueClientCertificate({ authority, name: 'writer', role: 'write' }),
    issueClientCertificate({ authority, name: 'root', role: 'monitor' }),
  ]);
  const strict = await another(members[0], { tls });
  const lenient = await another(members[0], { tls, defaultRole: 'write' });
  const statusOf = (server, { cert, key: own }, path: string, body?: object, options = {}) =>
    new Promise((resolve) => {
      const agent = new Agent({ ca: authority.cert, cert, key: own });
      const text = body && JSON.stringify({ key: body.key?.toString('base64') });
      const sent = request(server.url + path, { method: body ? 'POST' : 'GET', agent, ...options });
      sent.on('response', (response) => resolve(response.resume().statusCode));
      sent.on('error', () => resolve('refused')).end(text);
    });
  const puts = (server, own, options) =>
    Promise.all(['ours/a', 'theirs/a'].map((one) => statusOf(server, own, '/v3/kv/put', key(one), options)));
  expect(await puts(strict, user)).toEqual([200, 403]);
  expect(await puts(lenient, user)).toEqual([200, 403]);
  expect(await puts(strict, writer)).toEqual([200, 200]);
  expect(await puts(strict, writer, app)).toEqual([200, 403]);
  expect(await statusOf(strict, writer, '/v3/auth/status', {}, root)).toBe(403);
  expect(await statusOf(strict, writer, '/v3/auth/user/get', {})).toBe(403);
  expect(await statusOf(strict, monitor, '/metrics')).toBe(200);
  for (const path of routes.keys()) {
    expect(await statusOf(lenient, monitor, `/v3/${path}`, {}), path).toBe(path === 'maintenance/status' ? 200 : 403);
  }
  // A certificate without a role is the user of its common name, once the port accepts it at all.
  expect(await puts(strict, tls, root)).toEqual([403, 403]);
  expect(await puts(lenient, tls)).toEqual([200, 403]);
  for (const path of ['/version', '/health', '/livez', '/readyz', '/metrics']) {
    expect(await Promise.all([user, tls, {}].map((own) => statusOf(strict, own, path)))).toEqual([200, 403, 'refused']);
  }
});

it('addresses take turns at hashing, equal passwords share a hash, and one that nobody waits for is skipped', async () => {
  const passwords = new Passwords();
  const { passwordHash } = (await readAccess(node)).users.get('app');
  const order = [];
  const check = (password: string, address: string, isWaiting = () => true) =>
    passwords.check(password, passwordHash, { address, isWaiting }).then(
      (found) => order.push(`${password} ${found !== undefined}`),
      () => order.push(`${password} skipped`),
    );
  const right = "app's password";
  await Promise.all([
    check('1', 'a'),
    check('2', 'a'),
    check('3', 'a', () => false),
    check(right, 'b'),
    check(right, 'a'),
  ]);
  expect(order).toEqual(['1 false', '2 false', `${right} true`, `${right} true`, '3 skipped']);
});

it('wrong passwords for one user do not hold up another user at the same address', async () => {
  const passwords = new Passwords();
  const { users } = await readAccess(node);
  const asker = { address: 'shared', isWaiting: () => true };
  const order = [];
  const check = (user: string, password: string) =>
    passwords.check(password, users.get(user).passwordHash, asker).then(() => order.push(user));
  await Promise.all([...['1', '2', '3', '4'].map((guess) => check('app', guess)), check('root', "root's password")]);
  expect(order).toEqual(['app', 'app', 'root', 'app', 'app']);
});
