import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/folders.ts';

const fixture = fileURLToPath(new URL('every-client.mjs', import.meta.url));

/** Counts its connections, and rejects each. It stands in for a server or a proxy. */
async function rejecting() {
  const server = createServer((socket) => {
    counted.connections++;
    const response = 'HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\nConnection: close\r\n\r\n';
    socket.on('error', () => {}).once('data', () => socket.end(response));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const counted = { port: (server.address() as AddressInfo).port, connections: 0 };
  return counted;
}

async function callAll(names: readonly string[], more: Record<string, string> = {}) {
  const target = await rejecting();
  const proxy = await rejecting();
  const env = { ...Object.fromEntries(names.map((name) => [name, `http://127.0.0.1:${proxy.port}`])), ...more };
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [fixture, `http://127.0.0.1:${target.port}`, newFolder()],
    { env },
  );
  const errors = Object.entries<string>(JSON.parse(stdout));
  const naming = errors.filter(([, message]) => message.includes(`the proxy 127.0.0.1:${proxy.port}`));
  return { target, proxy, errors, naming };
}

test.for([
  ['without the switch', {}],
  ['with NO_PROXY', { NODE_USE_ENV_PROXY: '1', NO_PROXY: '127.0.0.1' }],
] as const)('no client uses a proxy %s', { timeout: 60_000 }, async ([, more]) => {
  const { target, proxy, errors, naming } = await callAll(['http_proxy', 'https_proxy', 'grpc_proxy'], more);
  expect([proxy.connections, naming]).toEqual([0, []]);
  expect(target.connections).toBeGreaterThanOrEqual(errors.length);
});

test('every client uses the proxy with the switch, and names it', { timeout: 60_000 }, async () => {
  const { target, proxy, errors, naming } = await callAll(['HTTP_PROXY'], { NODE_USE_ENV_PROXY: '1' });
  expect([target.connections, naming]).toEqual([0, errors]);
  expect(proxy.connections).toBeGreaterThanOrEqual(errors.length);
});
