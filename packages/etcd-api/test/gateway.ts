import { request } from 'node:http';
import { vi } from 'vitest';

/** Buffers become base64. A string is sent as it is. */
function textOf(body: unknown): string {
  if (typeof body === 'string') return body;
  return JSON.stringify(body, (_, value) =>
    value?.type === 'Buffer' ? Buffer.from(value.data).toString('base64') : value,
  );
}

/** A request to the JSON gateway. */
export function open(url: string, path: string, body: unknown = {}, options = {}) {
  const sent = request(`${url}${path.startsWith('/') ? '' : '/v3/'}${path}`, { method: 'POST', ...options });
  let text = '';
  const lines = () => text.split('\n').filter(Boolean);
  const done = new Promise<{ status: number; body }>((resolve) => {
    sent.on('error', () => resolve({ status: 0, body: undefined }));
    sent.on('response', (response) => {
      response.setEncoding('utf8').on('data', (chunk) => (text += chunk));
      const isJson = () => text.startsWith('{') && response.complete;
      response.on('close', () =>
        resolve({ status: response.statusCode, body: isJson() ? JSON.parse(lines().at(-1)) : text }),
      );
    });
  });
  sent.end(options.method === 'GET' ? undefined : textOf(body));
  const close = () => sent.destroy();
  /** Waits for that many messages of a stream. */
  const messages = async (count: number) => {
    await vi.waitUntil(() => lines().length >= count && text.endsWith('\n'), { timeout: 20_000, interval: 2 });
    return lines().map((line) => JSON.parse(line));
  };
  return { done, messages, close, [Symbol.dispose]: close };
}

export const post = (url: string, path: string, body: unknown = {}, options = {}) =>
  open(url, path, body, options).done;
export const get = (url: string, path: string, options = {}) => post(url, path, '', { method: 'GET', ...options });
export const decoded = (base64: string): string => Buffer.from(base64, 'base64').toString('latin1');

/** Adds `root`, and `app` with the prefix `app/`. Each one's password is its name. */
export async function addUsers(url: string) {
  for (const name of ['root', 'app']) {
    await post(url, 'auth/user/add', { name, password: name });
    await post(url, 'auth/role/add', { name });
    await post(url, 'auth/user/grant', { user: name, role: name });
  }
  const perm = { permType: 'READWRITE', key: Buffer.from('app/'), range_end: Buffer.from('app0') };
  await post(url, 'auth/role/grant', { name: 'app', perm });
}

/** The options of requests by a user of `addUsers`. */
export async function loggedIn(url: string, name: string) {
  const { body } = await post(url, 'auth/authenticate', { name, password: name });
  return { headers: { authorization: body.token } };
}
