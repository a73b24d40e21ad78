/** What may change about a client's credentials while its connection is open. */
import { accessControl, tokenAuthenticator } from '@raft/security';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Identities } from '../src/access/identify.js';
import { Permit } from '../src/clients/permit.js';
import { handshakeOf } from '../src/clients/upgrade.js';

function permitOf(owner, validUntil = Number.POSITIVE_INFINITY) {
  const authenticator = tokenAuthenticator({ tokens: [{ token: 't', ...owner }] });
  const node = { access: { hasUser: () => true, principalOf: () => undefined } };
  const permit = new Permit(
    new Identities(node, accessControl({ authenticator })),
    { token: 't', address: '127.0.0.1' },
    validUntil,
  );
  return { permit, giveTo: (next) => authenticator.replace({ tokens: [{ token: 't', ...next }] }) };
}

const [ann, bob] = ['ann', 'bob'].map((name) => ({ name, role: 'user' }));
const [writer, renamedWriter] = ['ann', 'bob'].map((name) => ({ name, role: 'write' }));

it.each([
  [ann, bob],
  [ann, writer],
  [writer, ann],
])('a token that passes from %j to %j allows no further read or write', (first, next) => {
  const { permit, giveTo } = permitOf(first);
  giveTo(next);
  const error = expect.objectContaining({ code: 'RAFT_CONNECTION_FAILED' });
  expect(() => permit.checkRead()).toThrow(error);
  const propose = vi.fn();
  const deny = vi.fn();
  permit.write(1, propose, deny);
  expect([propose.mock.calls, deny.mock.calls]).toEqual([[], [[error]]]);
});

it.each([
  [ann, ann],
  [writer, renamedWriter],
])('a token that passes from %j to %j keeps its connection', (first, next) => {
  const { permit, giveTo } = permitOf(first);
  giveTo(next);
  expect(() => permit.checkRead()).not.toThrow();
});

it('a connection ends when its certificate expires', () => {
  vi.useFakeTimers({ toFake: ['Date'], now: 1_000 });
  onTestFinished(() => void vi.useRealTimers());
  const { permit } = permitOf(writer, 1_000);
  vi.setSystemTime(1_001);
  expect(() => permit.checkRead()).toThrow(expect.objectContaining({ code: 'RAFT_UNAUTHENTICATED' }));
});

it.each([
  [{}, '/client?a=1', 'http://node.test:8/client?a=1'],
  [{ encrypted: true }, '/client', 'https://node.test:8/client'],
  [{}, '.evil.test/client', 'http://node.test:8/'],
])("the origin of a handshake on the socket %j is the server's own, for the target %s", (socket, url, expected) => {
  expect(handshakeOf({ headers: { host: 'node.test:8' }, url, socket }).url).toBe(expected);
});
