import { type TokenOptions, tokenAuthenticator } from '@raft/security';
import { describe, expect, it } from 'vitest';

const alice = { token: 'token of alice', role: 'write', name: 'alice' } as const;
const bob = { token: 'token of bob', role: 'read', name: 'bob' } as const;

describe('a token authenticator', () => {
  it('accepts only the exact token', () => {
    const authenticator = tokenAuthenticator({ apiKey: 'the key', tokens: [alice, bob] });
    expect(authenticator.authenticate('token of alice')).toEqual({ name: 'alice', role: 'write' });
    expect(authenticator.authenticate('the key')).toEqual({ name: 'api-key', role: 'admin' });
    for (const wrong of ['', 'token of alic', 'token of alice ', 'Token of alice', 'alice', 'ü']) {
      expect(authenticator.authenticate(wrong), wrong).toBeUndefined();
    }
  });

  it('accepts nothing without tokens', () => {
    expect(tokenAuthenticator({}).authenticate('')).toBeUndefined();
  });

  it('rejects the old tokens after replace', () => {
    const authenticator = tokenAuthenticator({ apiKey: 'the key', tokens: [alice] });
    authenticator.replace({ tokens: [bob] });
    expect(authenticator.authenticate('the key')).toBeUndefined();
    expect(authenticator.authenticate('token of alice')).toBeUndefined();
    expect(authenticator.authenticate('token of bob')?.name).toBe('bob');
  });

  it('rejects invalid tokens without revealing them, and keeps the old ones', () => {
    const authenticator = tokenAuthenticator({ tokens: [alice] });
    const options = {
      apiKey: '',
      tokens: [alice, { ...alice, name: 'other' }, { token: 'secret', role: 'root', name: '' }],
    } as unknown as TokenOptions;
    expect(() => authenticator.replace(options)).toThrow(
      expect.objectContaining({
        code: 'RAFT_INVALID_CONFIG',
        message: expect.not.stringMatching('secret|token of'),
        details: {
          problems: [
            'token api-key: must not be empty',
            'token other: is the same as another one',
            'token number 4: must have a name',
            'token number 4: role must be one of read, write, admin, user, monitor, not root',
          ],
        },
      }),
    );
    expect(authenticator.authenticate('token of alice')?.name).toBe('alice');
  });
});
