/** The admin API's access control, as other servers of the process use it. */

import { bytePrefixRange, changeAccess, newUserToken } from '@raft/kv/access';
import { accessControl, tokenAuthenticator } from '@raft/security';
import { describe, expect, it, vi } from 'vitest';
import { admitter } from '../src/access/admit.js';
import { useFakeTime } from './support/fake-time.js';
import { startNode } from './support/single-node.js';

const set = (key) => ({ type: 'set', key, value: 1 });
const need = { action: 'PUT /keys', role: 'read', allowsUsers: true };
const expiry = Date.parse('2100-01-01T00:00:00Z');
const certified = {
  authorized: true,
  getPeerCertificate: () => ({ subject: { CN: 'app', OU: 'raft-write' }, valid_to: new Date(expiry).toUTCString() }),
};

/** The token `secret` belongs to `owner`. The map has the user `ada`, who may use `ada/`. */
async function setUp(owner = { name: 'ada', role: 'write' }) {
  const node = await startNode();
  await changeAccess(node, [
    { op: 'addRole', role: 'own' },
    { op: 'permit', role: 'own', access: 'readwrite', ...bytePrefixRange('ada/') },
    { op: 'addUser', user: 'ada' },
    { op: 'grantRole', user: 'ada', role: 'own' },
  ]);
  const audit = [];
  const authenticator = tokenAuthenticator({ tokens: [{ token: 'secret', ...owner }] });
  const admitRequest = admitter(node, accessControl({ authenticator, onAudit: (record) => audit.push(record) }));
  return {
    node,
    audit,
    admit: (headers = { authorization: 'Bearer secret' }, socket = {}) =>
      admitRequest({ headers, socket: { remoteAddress: '127.0.0.1', ...socket } }, need),
    reassign: (next) => authenticator.replace({ tokens: [{ token: 'secret', ...next }] }),
  };
}
const user = { name: 'ada', role: 'user' };

it.each([{ authorization: 'Bearer secret' }, { 'x-api-key': 'secret' }])(
  'a write with the headers %j is applied and audited',
  async (headers) => {
    const { admit, audit } = await setUp();
    const caller = await admit(headers);
    await caller.apply(set('k'));
    expect((await caller.read({ type: 'get', key: 'k' })).value).toMatchObject({ value: 1 });
    expect(audit).toMatchObject([
      { who: 'ada', what: 'PUT /keys', from: '127.0.0.1', result: 'ok', changes: [expect.stringContaining('k')] },
    ]);
  },
);

it('a request without credentials is rejected', async () => {
  const { admit } = await setUp();
  await expect(admit({})).rejects.toMatchObject({ code: 'RAFT_UNAUTHENTICATED' });
});

it('a caller that was admitted to read cannot write', async () => {
  const caller = await (await setUp({ name: 'ada', role: 'read' })).admit();
  await expect(caller.apply(set('k'))).rejects.toMatchObject({ code: 'RAFT_FORBIDDEN' });
  await expect(caller.applyMany([set('k')])).rejects.toMatchObject({ code: 'RAFT_FORBIDDEN' });
});

describe('while a request lasts', () => {
  it.each([
    ['is revoked', { token: 'new', name: 'ada', role: 'write' }, 'RAFT_UNAUTHENTICATED'],
    ['goes to another name', { name: 'bob', role: 'write' }, 'RAFT_UNAUTHENTICATED'],
    ['goes to a user of the same name', user, 'RAFT_UNAUTHENTICATED'],
    ['loses its role', { name: 'ada', role: 'read' }, 'RAFT_FORBIDDEN'],
  ])('a token that %s writes no more', async (_, next, code) => {
    const { admit, reassign } = await setUp();
    const caller = await admit();
    reassign(next);
    await expect(caller.apply(set('k'))).rejects.toMatchObject({ code });
  });

  it('a watch ends when its token is revoked', async () => {
    const { node, admit, reassign } = await setUp({ name: 'ada', role: 'read' });
    const { index } = await node.apply(set('k'));
    const batches = (await admit()).watch({ prefix: '' }, { from: index });
    expect((await batches.next()).value.events).toMatchObject([{ key: 'k' }]);
    reassign({ token: 'new', name: 'ada', role: 'read' });
    await node.apply(set('k'));
    await expect(batches.next()).rejects.toMatchObject({ code: 'RAFT_UNAUTHENTICATED' });
  });

  it('a certificate writes until it expires', async () => {
    const caller = await (await setUp()).admit({}, certified);
    useFakeTime({ toFake: ['Date'], now: expiry });
    await caller.apply(set('k'));
    vi.setSystemTime(expiry + 1);
    await expect(caller.apply(set('k'))).rejects.toMatchObject({ code: 'RAFT_UNAUTHENTICATED' });
  });

  it('a token outlasts the certificate of its connection', async () => {
    const caller = await (await setUp()).admit(undefined, certified);
    useFakeTime({ toFake: ['Date'], now: expiry + 1 });
    await expect(caller.apply(set('k'))).resolves.toHaveProperty('index');
  });

  it('a replicated token that is removed reads no more', async () => {
    const { node, admit } = await setUp();
    const { token, hash, id } = newUserToken();
    await changeAccess(node, [{ op: 'addToken', user: 'ada', hash }]);
    const caller = await admit({ 'x-api-key': token });
    await changeAccess(node, [{ op: 'removeToken', user: 'ada', id }]);
    const read = async () => caller.read({ type: 'get', key: 'ada/k' });
    await expect(read()).rejects.toMatchObject({ code: 'RAFT_FORBIDDEN' });
  });
});

describe('a user', () => {
  it('has each of several commands judged alone, in one audit record', async () => {
    const { admit, audit } = await setUp(user);
    const outcomes = await (await admit()).applyMany([set('ada/k'), set('bob/k')]);
    expect(outcomes).toMatchObject([{ status: 'fulfilled' }, { reason: { code: 'RAFT_FORBIDDEN' } }]);
    expect(audit).toMatchObject([
      { changes: [expect.stringMatching(/ada\/k"?$/), expect.stringMatching(/bob\/k.*\(RAFT_FORBIDDEN\)$/)] },
    ]);
  });

  it.each([
    ['read', (caller) => caller.read({ type: 'get', key: 'bob/k' })],
    ['watch', (caller) => caller.watch({ prefix: 'bob/' }).next()],
  ])("has a %s of another's keys rejected and audited", async (_, call) => {
    const { admit, audit } = await setUp(user);
    await expect(call(await admit())).rejects.toMatchObject({ code: 'RAFT_FORBIDDEN' });
    expect(audit).toMatchObject([{ who: 'ada', from: '127.0.0.1' }]);
  });

  it('needs a quorum only for its first request to a member', async () => {
    const { node, admit } = await setUp(user);
    await admit();
    vi.spyOn(node, 'read').mockRejectedValue(new Error('no quorum'));
    await expect(admit()).resolves.toBeDefined();
  });

  it.each([
    [`~${'a'.repeat(16)}`, '~'],
    [`~${'a'.repeat(22)}`, '~'],
    [`~${'a'.repeat(23)}`, '@'],
    [`job~${'a'.repeat(16)}`, '@'],
    ['job', '@'],
  ])('has its session %s renamed to one that starts with %s, which tells a generated id', async (id, mark) => {
    const { node, admit } = await setUp(user);
    const apply = vi.spyOn(node, 'apply').mockResolvedValue({ index: 1 });
    await (await admit()).apply(set('ada/k'), { session: { id, sequence: 1 } });
    expect(apply.mock.calls[0][1].session).toEqual({ id: expect.stringMatching(`^${mark}[\\w-]{22}$`), sequence: 1 });
  });
});
