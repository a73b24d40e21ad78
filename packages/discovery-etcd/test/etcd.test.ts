import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { invalidResponseIsAnError } from '../../../tooling/vitest/invalid-responses.ts';
import { etcdDiscovery } from '../src/index.js';
import { type Answer, fakeEtcd, message, sense } from './support/fake-etcd.js';

/** Invalid responses from a broken etcd or another server. */
const nonsense: Readonly<Record<string, Answer>> = {
  'a message of other bytes': message(Buffer.alloc(40, 0xff)),
  'an empty message': message(Buffer.alloc(0)),
  'a page for people': (stream) => {
    stream.respond({ ':status': 200, 'content-type': 'text/html' });
    stream.end('<html>');
  },
  silence: () => {},
  'a connection that ends': (stream) => stream.session?.destroy(),
};

it.each(Object.keys(nonsense))('%s is an error, and the request is retried', async (name) => {
  const fake = await fakeEtcd(sense);
  await invalidResponseIsAnError({
    discover: (logger) => etcdDiscovery({ endpoints: [fake.url], timeoutMs: 500, logger }),
    setValid: (isValid) => {
      fake.answer = isValid ? sense : nonsense[name]!;
    },
  });
  await fake.stop();
});

it('names the server that does not respond', async () => {
  const url = `http://127.0.0.1:${await freePorts(1)}`;
  const away = etcdDiscovery({ endpoints: [url], timeoutMs: 2_000 });
  await expect(away.start()).rejects.toThrow(`etcd at ${url} request failed`);
  await away.stop();
});

it.each([
  [{ password: 'secret' }, 'username and password must be given together'],
  [{ cert: 'pem', endpoints: ['https://etcd:2379'] }, 'cert and key must be given together'],
  [{ ca: 'pem' }, 'need endpoints that start with https://'],
  [{ username: 'raft', password: 'secret', endpoints: ['etcd:2379'] }, 'would be sent to etcd:2379 in plain text'],
])('refuses credentials that it would not use, or would expose: %j', (options, problem) => {
  expect(() => etcdDiscovery(options)).toThrow(problem);
});

it.each([
  [[], 'at least one'],
  [['http://root:hunter2@etcd:2379'], 'has a user or a password'],
  [['root:hunter2@etcd:2379'], 'has a user or a password'],
  [['http://etcd:2379/v3'], 'has a path'],
  [['etcd:2379?token=hunter2'], 'has parameters'],
  [['unixs://etcd:2379'], 'must start with http://'],
  [['http://etcd'], 'has no port'],
  [['first:2379,second:2379'], 'must have one host'],
  [['https://first:2379', 'http://second:2379'], 'mix http:// and https://'],
])('rejects the endpoints %j, which it would misread', (endpoints, problem) => {
  expect(() => etcdDiscovery({ endpoints })).toThrow(problem);
  expect(() => etcdDiscovery({ endpoints })).not.toThrow('hunter2');
});

it.skipIf(process.platform === 'win32')(
  'reaches an endpoint in capitals, with a final slash, or on a socket',
  async () => {
    const fake = await fakeEtcd(sense);
    onTestFinished(fake.stop);
    const path = join(newFolder(), 'etcd.sock');
    const relay = createServer((socket) => {
      const onward = connect(Number(new URL(fake.url).port), '127.0.0.1').on('error', () => {});
      socket
        .on('error', () => {})
        .pipe(onward)
        .pipe(socket);
    });
    await once(relay.listen(path), 'listening');
    onTestFinished(() => void relay.close());
    for (const endpoint of [`${fake.url.toUpperCase()}/`, `unix://${path}`, `unix:${path}`]) {
      const discovery = etcdDiscovery({ endpoints: [endpoint] });
      await discovery.start();
      expect(await discovery.getNodes()).toMatchObject([{ id: 'a' }]);
      await discovery.stop();
    }
  },
);
