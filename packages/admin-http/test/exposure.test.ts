import { accessControl, tokenAuthenticator } from '@raft/security';
import { expect, it } from 'vitest';
import { adminApi, adminServer } from '../src/index.js';
import { newNode, startApi } from './support/single-node.js';

const accessWith = (apiKey: string) => accessControl({ authenticator: tokenAuthenticator({ apiKey }) });

it.each([undefined, {}, { access: null }, { allowUnauthenticated: false }, { allowUnauthenticated: 'false' }])(
  'adminApi needs a decision about access, which %j is not',
  (options) => expect(() => adminApi(newNode(), options)).toThrow('set the option access, or allowUnauthenticated'),
);

it('adminServer does not listen beyond loopback with a short token', () => {
  const options = { host: '0.0.0.0', access: accessWith('undefined') };
  expect(() => adminServer(newNode(), options)).toThrow('fewer than 16 characters (api-key)');
});

it('a mounted admin API takes a short token only from loopback', async () => {
  const { api } = await startApi({ access: accessWith('undefined') });
  const status = async (caller) => {
    const request = new Request('http://localhost/consensus/status', {
      headers: { authorization: 'Bearer undefined' },
    });
    return (await api.fetch(request, caller)).status;
  };
  expect(await Promise.all([{ address: '10.0.0.9' }, undefined, { address: '127.0.0.1' }].map(status))).toEqual([
    401, 401, 200,
  ]);
});

it('adminServer refuses an authority for client certificates that it would not require', () => {
  const current = { cert: 'cert', key: 'key', ca: 'ca' };
  for (const credentials of [current, { current, onChange: () => () => {} }]) {
    expect(() => adminServer(newNode(), { tls: { credentials } })).toThrow(
      'set the option access, or tls.mutual: false',
    );
  }
});
