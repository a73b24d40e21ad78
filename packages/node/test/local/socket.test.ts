import { once } from 'node:events';
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/member-setting.ts';
import { needs } from '../../../../tooling/vitest/platform.ts';
import { connectTo, isServed, listenIn } from '../../src/local/address.ts';
import { FramedSocket } from '../../src/local/socket.ts';

/** Outside Windows, the name of a pipe is a Unix socket in the working directory. */
function pretend(platform: string) {
  const real = process.platform;
  const cwd = process.cwd();
  process.chdir(newFolder());
  Object.defineProperty(process, 'platform', { value: platform });
  return () => {
    Object.defineProperty(process, 'platform', { value: real });
    process.chdir(cwd);
    vi.unstubAllEnvs();
  };
}

async function echoIn(dir: string) {
  const server = createServer();
  const accept = vi.fn((socket) => socket.on('error', () => {}).pipe(socket));
  await listenIn(dir, server, accept);
  onTestFinished(() => void server.close());
  return { server, accept, path: server.address() };
}

/** Sends a frame, and resolves with the first frame in response, or with the socket's error. */
function request(dir: string) {
  const { socket, established } = connectTo(dir);
  const framed = new FramedSocket(socket, { established });
  framed.send('["private"]');
  return new Promise((resolve) => {
    framed.onFrame = resolve;
    socket.on('close', () => resolve(socket.errored));
  }).finally(() => socket.destroy());
}

describe('a long directory on macOS', () => {
  beforeEach(needs('Unix sockets'));
  beforeEach(() => pretend('darwin'));

  it.each(['short', 'long'.repeat(30)])('is served, and leaves no link in the temporary directory %s', async (name) => {
    const dir = join(newFolder(), 'é'.repeat(100));
    mkdirSync(name);
    vi.stubEnv('TMPDIR', name);
    await echoIn(dir);
    expect(await request(dir)).toBe('["private"]');
    expect(readdirSync(join(dir, 'local'))).toEqual(['member.sock']);
    expect(readdirSync(name)).toEqual([]);
  });
});

describe('the named pipe on Windows', () => {
  beforeEach(() => pretend('win32'));

  it('serves a process that can read the directory', async () => {
    await echoIn('data');
    expect(await request('data')).toBe('["private"]');
  });

  it.each([0, 32, 1_000])('disconnects a client that sends %i bytes and not the key', async (bytes) => {
    const { path, accept } = await echoIn('data');
    const client = connect(path).resume();
    client.write(Buffer.alloc(bytes));
    await once(client, 'close');
    expect(client.bytesRead).toBe(0);
    expect(accept).not.toHaveBeenCalled();
  });

  it.each([
    ['echoes', (socket) => socket.pipe(socket)],
    ['sends a frame', (socket) => new FramedSocket(socket).send('["forged"]', () => socket.end())],
  ])(
    "is not trusted by a client, which sends no request data, if another server has reused a stopped member's pipe name and %s",
    async (_, respond) => {
      const { server, path } = await echoIn('data');
      await once(server.close(), 'close');
      let received = '';
      const other = createServer((socket) => respond(socket.on('data', (chunk) => (received += chunk))));
      await once(other.listen(path), 'listening');
      expect(await request('data')).toBeInstanceOf(Error);
      expect(await isServed('data')).toBe(false);
      await echoIn('data');
      expect(await isServed('data')).toBe(true);
      await once(other.close(), 'close');
      expect(received).not.toContain('private');
    },
  );

  it('of a directory is not reachable through a copy of that directory', async () => {
    await echoIn('data');
    cpSync('data', 'copy', { recursive: true });
    expect(await isServed('copy')).toBe(false);
  });

  it('is not served while its key file is incomplete', async () => {
    await echoIn('data');
    writeFileSync('data/local/pipe.key', readFileSync('data/local/pipe.key').subarray(0, 40));
    expect(await isServed('data')).toBe(false);
  });
});
