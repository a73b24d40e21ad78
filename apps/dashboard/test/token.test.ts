import { expect, it, onTestFinished, vi } from 'vitest';
import { get } from '../src/api.js';
import { setToken } from '../src/token.js';

it('a request that waits behind another at a sign-out is never sent without its token', async () => {
  const stored = new Map();
  const sent = [];
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('window', globalThis);
  vi.stubGlobal('sessionStorage', {
    getItem: (key) => stored.get(key) ?? null,
    setItem: (key, value) => stored.set(key, value),
    removeItem: (key) => stored.delete(key),
  });
  vi.stubGlobal('fetch', async (path, { signal, headers }) => {
    signal.throwIfAborted();
    sent.push([path, headers.Authorization]);
    return Response.json({});
  });
  setToken('a');
  const requests = Promise.allSettled([get('first'), get('second')]);
  setToken(null);
  await requests;
  expect(sent).toEqual([['first', 'Bearer a']]);
});
