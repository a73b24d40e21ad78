import { expect, it } from 'vitest';
import { accessControl, tokenAuthenticator } from '../../src/index.js';

const request = { action: 'POST /apply', role: 'write' } as const;
const token = 't'.repeat(16);

it.each(['10.0.0.7', '::ffff:10.0.0.7', 'unknown'])(
  'a short token is not valid from %s, whenever it was set',
  (address) => {
    const authenticator = tokenAuthenticator({ apiKey: token });
    const access = accessControl({ authenticator });
    expect(access.authorize({ ...request, address, token }).role).toBe('admin');
    authenticator.replace({ apiKey: 'undefined' });
    // A wrong one gets the same error, which so confirms no guess.
    for (const short of ['undefined', 'wrong']) {
      expect(() => access.authorize({ ...request, address, token: short })).toThrow('needs 16 characters or more');
    }
  },
);

it.each(['127.0.0.1', '::1', '::ffff:127.0.0.1'])('a short token is valid from %s', (address) => {
  const access = accessControl({ authenticator: tokenAuthenticator({ apiKey: 'x' }) });
  expect(access.authorize({ ...request, address, token: 'x' }).role).toBe('admin');
});

function audited(text: string): string {
  const lines = [];
  const logger = { debug() {}, warn() {}, error() {}, info: (...line) => lines.push(line) };
  const access = accessControl({ logger, onAudit: (record) => lines.push(record) });
  access.audit({ who: 'a', from: '::1', what: `read: may not read ${text}`, changes: [`set ${text}`] });
  return JSON.stringify(lines);
}

const id = 'Kq3_x9ZLm-04bTfVwR7hYpA1sDcE8uN-';

it.each([
  [`sessions/${id}`, id],
  [`team-a/sessions/${id}`, id],
  [`sess:${id}`, id],
  [`app-${id}`, id],
  [`rate/${id}/`, id],
  ['sessions/own/id-7', 'id-7'],
])('the audit log has no session id of the key %s', (key, secret) => {
  expect(audited(JSON.stringify(key))).not.toContain(secret);
  expect(audited(JSON.stringify(key))).toMatch(/#[0-9a-f]{12}/);
});

it.each([
  'sessions/',
  'sessions/shop/',
  `files/${'0123456789abcdef'.repeat(2)}`,
  'users/3f2b8c1e-7a4d-4e9b-a1c6-5d8e9f0a2b3c',
])('the audit log names %s as it is', (key) => expect(audited(JSON.stringify(key))).not.toContain('#'));
