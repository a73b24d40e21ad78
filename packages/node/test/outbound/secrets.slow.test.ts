import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import http from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { adminClient } from '@raft/admin-http';
import { connect as connectClient } from '@raft/client';
import { type Discovery, type LoggerLike, silentLogger } from '@raft/core';
import { consulDiscovery } from '@raft/discovery-consul';
import { etcdDiscovery } from '@raft/discovery-etcd';
import { k8sDiscovery } from '@raft/discovery-k8s';
import { createAuthority, issueCertificate } from '@raft/security';
import { postgresStorage } from '@raft/storage-postgres';
import { Etcd3 } from 'etcd3';
import pino from 'pino';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runPostgresTool, startService, whyNoService } from '../../../../tooling/services/index.mjs';
import { newFolder } from '../../../../tooling/vitest/folders.ts';
import { lineLogger } from '../../../config/src/node/line-logger.ts';

vi.setConfig({ testTimeout: 180_000 });

const secret = 'recognisable-secret';
const tls = await issueCertificate({ nodeId: 'a', hosts: ['127.0.0.1'], authority: await createAuthority() });
/** JSON shows a Buffer as a list of numbers. */
const traces = [secret, Buffer.from(secret).join(), 'PRIVATE KEY'];

/** Collects warnings and errors as the default logger, pino and `util.inspect` print them. */
class Output {
  text = '';
  warnings = 0;
  readonly #write = (line: string): void => {
    this.text += line;
  };
  readonly #loggers = [
    pino({}, { write: this.#write }),
    ...[true, false].map(
      (enable_structured) =>
        lineLogger({ observability: { logging: { enable_structured } } } as never, { write: this.#write }).logger,
    ),
  ];
  readonly logger: LoggerLike = {
    ...silentLogger,
    warn: (fields, message) => {
      if ('err' in fields && fields.err instanceof Error) this.warnings++;
      this.#print(fields, message);
    },
  };

  #print(fields: object, message: string): void {
    this.#write(inspect(fields, { depth: null, showHidden: true, maxStringLength: null }));
    for (const logger of this.#loggers) logger.warn(fields, message);
  }

  /** Expects the call to fail, and that no output so far has a secret. */
  async fails(call: () => unknown): Promise<void> {
    const [outcome] = await Promise.allSettled([Promise.resolve().then(call)]);
    if (outcome.status !== 'rejected') expect.unreachable('the call succeeded');
    for (let err = outcome.reason; err; err = err.cause) this.#print({ err }, 'thrown');
    expect(
      traces.filter((trace) => this.text.includes(trace)),
      outcome.reason.message,
    ).toEqual([]);
  }

  async nextWarning(): Promise<void> {
    await expect.poll(() => this.warnings, { timeout: 60_000 }).toBeGreaterThan(this.warnings);
  }
}

type Fault = (response: http.ServerResponse) => unknown;
const faults: readonly Fault[] = [
  (response) => response.writeHead(403).end('Permission denied'),
  (response) => response.writeHead(500, { 'x-request': response.req.rawHeaders.join() }).end('No cluster leader'),
  (response) => response.socket?.end(`not HTTP: ${response.req.rawHeaders}`),
  (response) => response.destroy(),
];

/** Answers with `body` until `breakDown` takes it through every fault, and closes it. */
async function faultyServer(scheme: 'http' | 'https', body: unknown = {}) {
  let respond: Fault = (response) =>
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  const server = scheme === 'https' ? createSecureServer(tls) : http.createServer();
  server.on('request', (request, response) => request.resume().on('end', () => respond(response)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const close = (): void => server.close().closeAllConnections();
  onTestFinished(close);
  return {
    server,
    url: `${scheme}://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async breakDown(check: () => Promise<void>): Promise<void> {
      for (respond of faults) await check();
      close();
      await check();
    },
  };
}

function kubeconfigFor(server: string, token = secret, more = ''): string {
  const file = join(newFolder(), 'kubeconfig');
  writeFileSync(
    file,
    `current-context: a
contexts: [{ name: a, context: { cluster: a, user: a } }]
clusters: [{ name: a, cluster: { server: "${server}", certificate-authority-data: ${btoa(tls.ca)} } }]
users: [{ name: a, user: { token: "${token}" } }]${more}`,
  );
  return file;
}

/** Registers a node. The returned check expects both a watch and a call to fail without a secret. */
async function inUse(create: (options: object) => Discovery): Promise<() => Promise<void>> {
  const output = new Output();
  const discovery = create({ logger: output.logger, ttlMs: 1_000 });
  onTestFinished(() => discovery.stop(), 60_000);
  await discovery.start();
  await discovery.register({ id: 'a', address: '127.0.0.1', port: 7_000 });
  return async () => {
    void discovery.watch()[Symbol.asyncIterator]().next();
    await output.nextWarning();
    await output.fails(() => discovery.getNodes());
  };
}

test('a Consul that refuses, fails and vanishes exposes neither the token nor the TLS key', async () => {
  const { url, breakDown } = await faultyServer('https', []);
  await breakDown(await inUse((options) => consulDiscovery({ url, token: secret, ...tls, ...options })));
});

test('a Kubernetes that refuses, fails and vanishes does not expose the token', async () => {
  const { url, breakDown } = await faultyServer('https', { items: [] });
  await breakDown(await inUse((options) => k8sDiscovery({ kubeconfig: kubeconfigFor(url), ...options })));
});

test('an admin API that refuses, fails and vanishes does not expose the token of a client', async () => {
  const { url, breakDown } = await faultyServer('http');
  await breakDown(async () => {
    await new Output().fails(() => adminClient({ url, token: secret }).status());
    await new Output().fails(() => connectClient({ endpoints: url, token: secret, connectTimeoutMs: 500 }));
  });
});

test.skipIf(await whyNoService('etcd'))(
  'an etcd that refuses, hangs and vanishes does not expose the password',
  async () => {
    await using etcd = await startService('etcd');
    const admin = new Etcd3({ hosts: etcd.url });
    await (await admin.user('root').create(secret)).addRole('root');
    await admin.auth.authEnable().finally(() => admin.close());
    const login = { endpoints: [etcd.url], username: 'root', password: secret, timeoutMs: 5_000 };
    await new Output().fails(() => etcdDiscovery({ ...login, username: 'unknown' }).start());
    const check = await inUse((options) => etcdDiscovery({ ...login, ...options }));
    etcd.signal('SIGSTOP');
    await check();
    await etcd.kill();
    await check();
    await new Output().fails(() => etcdDiscovery({ endpoints: [etcd.url.replace('//', `//root:${secret}@`)] }).start());
  },
);

test.skipIf(await whyNoService('postgres'))(
  'a PostgreSQL that refuses, fails and vanishes exposes neither the password nor a row',
  async () => {
    const files = { 'data/pg_hba.conf': 'host all postgres all trust\nhost all all all scram-sha-256\n' };
    await using server = await startService('postgres', { files });
    const run = (sql: string) => runPostgresTool('psql', [server.url, '-Xc', sql]);
    const output = new Output();
    const dsn = server.url.replace('postgres@', `member:${secret}@`);
    const store = postgresStorage({ dsn, schema: 'a', timeoutMs: 5_000, logger: output.logger });
    const write = () => store.set(Buffer.from('key'), Buffer.from('value'));
    await output.fails(() => store.open());
    await run(`CREATE ROLE member LOGIN SUPERUSER PASSWORD '${secret}'`);
    await store.open();
    onTestFinished(() => store.close());
    await run(`ALTER TABLE a.kv ADD note text DEFAULT '${secret}' CHECK (note = '')`);
    await output.fails(write);
    await server.kill();
    await Promise.all([output.nextWarning(), output.fails(write)]);
  },
);

test('malformed credentials are not quoted', async () => {
  const { url } = await faultyServer('https');
  const token = `${secret}\nmore`;
  for (const call of [
    () => k8sDiscovery({ kubeconfig: kubeconfigFor(url, secret, ']') }),
    () => k8sDiscovery({ kubeconfig: kubeconfigFor(url, `${secret}\\nmore`) }).start(),
    () => consulDiscovery({ url, token }).start(),
    () => connectClient({ endpoints: url, token, connectTimeoutMs: 500 }),
    () => adminClient({ url: url.replace('//', `//user:${secret}@`) }).status(),
  ]) {
    await new Output().fails(call);
  }
});

test.for([407, 502, 'nothing'])('a proxy that answers %s does not expose its password', async (status) => {
  const proxy = await faultyServer('http');
  const { url } = await faultyServer('https');
  const tunnel = vi.fn((_, socket) =>
    socket.on('error', () => {}).end(status === 'nothing' ? '' : `HTTP/1.1 ${status} No\r\n\r\n`),
  );
  proxy.server.on('connect', tunnel);
  const login = proxy.url.replace('//', `//user:${secret}@`);
  onTestFinished(http.setGlobalProxyFromEnv({ http_proxy: login, https_proxy: login }));
  const timeoutMs = 2_000;
  for (const call of [
    () => consulDiscovery({ url, timeoutMs }).start(),
    () => etcdDiscovery({ endpoints: [url], timeoutMs }).start(),
    () => k8sDiscovery({ kubeconfig: kubeconfigFor(url), timeoutMs }).start(),
    () => connectClient({ endpoints: url, connectTimeoutMs: 1_000 }),
    () => adminClient({ url, timeoutMs }).status(),
  ]) {
    tunnel.mockClear();
    await new Output().fails(call);
    expect(tunnel).toHaveBeenCalled();
  }
});
