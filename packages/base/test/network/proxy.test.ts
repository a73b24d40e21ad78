import { globalAgent } from 'node:http';
import { proxyFor, viaProxy } from '@raft/base/helpers';
import { expect, it, onTestFinished, vi } from 'vitest';

/** Does what Node does for `NODE_USE_ENV_PROXY=1`. */
function enable(proxyEnv: Record<string, string>): void {
  globalAgent.options.proxyEnv = proxyEnv;
  onTestFinished(() => void Reflect.deleteProperty(globalAgent.options, 'proxyEnv'));
}

it('proxy variables have no effect unless Node was told to use them', () => {
  vi.stubEnv('http_proxy', 'http://proxy.test');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect([proxyFor('http://a.test'), viaProxy('http://a.test')]).toEqual([undefined, '']);
});

it.each([
  ['http://a.test', {}, 'plain.test'],
  ['https://a.test', {}, 'plain.test'],
  ['https://a.test', { https_proxy: 'http://tls.test' }, 'tls.test'],
  ['http://a.test', { NO_PROXY: '*' }, undefined],
  ['http://a.test', { NO_PROXY: 'b.test, A.test' }, undefined],
  ['http://x.a.test', { no_proxy: '*.a.test' }, undefined],
  ['http://xa.test', { no_proxy: 'a.test' }, 'plain.test'],
  ['https://a.test', { no_proxy: 'a.test:443' }, undefined],
  ['http://a.test:81', { no_proxy: 'a.test:80' }, 'plain.test'],
  ['http://[::1]:81', { no_proxy: '::1' }, undefined],
])('%s with %o goes through %s', (url, variables, host) => {
  enable({ HTTP_PROXY: 'http://plain.test', ...variables });
  expect(proxyFor(url)?.host).toBe(host);
});

it('a message names the proxy without its password', () => {
  enable({ HTTP_PROXY: 'http://user:secret@proxy.test:3128' });
  expect(viaProxy('http://a.test')).toBe(' (through the proxy proxy.test:3128; NO_PROXY exempts a host)');
});
