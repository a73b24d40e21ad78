import assert from 'node:assert/strict';
import { execFile, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:tls';
import type { TlsCredentials, TlsSource } from '@raft/core';
import { heartbeat } from '../messages.js';
import type { TestCluster } from '../test-cluster.js';
import type { TestNode } from '../test-node.js';
import { AnonymousTls } from '../tls-client.js';
import type { Case } from './case.js';

async function startWith(cluster: TestCluster, nodeId: string, credentials: TlsCredentials | TlsSource) {
  return cluster.start(nodeId, {}, { tls: { credentials } });
}

/** Sends from `a` to `b` repeatedly until `a` reports the loss. */
async function isNotHeard(a: TestNode, b: TestNode, at = b.transport.address()): Promise<void> {
  a.knows(b, at);
  for (let round = 1; round <= 3; round++) {
    const known = a.reachability.length;
    a.transport.send('b', heartbeat(round));
    await a.until(() => a.reachability.length > known, 'the loss');
  }
  assert.deepEqual(b.received, []);
  assert.ok(a.reachability.every(({ reachable }) => !reachable));
}

/** A program's output when it gets no input. */
async function output(program: string, options: readonly string[]): Promise<string> {
  const child = execFile(program, options);
  child.stdin?.end();
  const texts = [child.stdout, child.stderr].map(async (stream) =>
    (await stream?.setEncoding('utf8').toArray())?.join(''),
  );
  return (await Promise.all(texts)).join('');
}

/** Credentials that a test can change. */
class ChangingCredentials implements TlsSource {
  private readonly listeners = new Set<() => void>();

  constructor(public current: TlsCredentials) {}

  onChange(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  }

  change(credentials: TlsCredentials): void {
    this.current = credentials;
    for (const listener of this.listeners) listener();
  }
}

const renewalMs = 5_000;

export const tlsCases: readonly Case[] = [
  {
    name: 'connects nodes whose certificates have their ids',
    needs: ['certificates'],
    async run(cluster) {
      const { trusted } = await cluster.certificates();
      const a = await startWith(cluster, 'a', trusted.a!);
      const b = await startWith(cluster, 'b', trusted.b!);
      a.knows(b);
      b.knows(a);
      await a.sendUntilReceived(b, heartbeat(1));
      await b.sendUntilReceived(a, heartbeat(2));
    },
  },
  ...(
    [
      ['of another authority', ({ foreign }) => foreign],
      ['that has expired', ({ expired }) => expired],
      ['of another node', ({ trusted }) => trusted.c!],
    ] as const satisfies readonly (readonly [
      string,
      (all: Awaited<ReturnType<TestCluster['certificates']>>) => TlsCredentials,
    ])[]
  ).map(
    ([which, choose]): Case => ({
      name: `rejects a node with a certificate ${which}, and logs why`,
      needs: ['certificates'],
      async run(cluster) {
        const all = await cluster.certificates();
        const b = await startWith(cluster, 'b', all.trusted.b!);
        await isNotHeard(await startWith(cluster, 'a', choose(all)), b);
        assert.notEqual(cluster.logger.at('warn').length, 0, 'the reason was not logged');
      },
    }),
  ),
  {
    name: 'rejects a node without a certificate',
    needs: ['certificates', 'tcp'],
    async run(cluster) {
      const { trusted } = await cluster.certificates();
      const b = await startWith(cluster, 'b', trusted.b!);
      const anonymous = cluster.use(await AnonymousTls.to(b.transport.address()));
      const a = await cluster.start('a', {}, { tls: undefined });
      await isNotHeard(a, b, anonymous.address);
      await isNotHeard(a, b);
    },
  },
  {
    name: 'sends nothing to a node that presents the certificate of another one',
    needs: ['certificates'],
    async run(cluster) {
      const { trusted } = await cluster.certificates();
      await isNotHeard(await startWith(cluster, 'a', trusted.a!), await startWith(cluster, 'b', trusted.c!));
    },
  },
  {
    name: 'supports only TLS 1.2 and 1.3 and requests a certificate, according to openssl',
    needs: ['certificates', 'tcp'],
    missing: () => (spawnSync('openssl', ['version']).status === 0 ? undefined : 'openssl is not installed'),
    async run(cluster) {
      const { trusted } = await cluster.certificates();
      const { address, port } = (await startWith(cluster, 'b', trusted.b!)).transport.address();
      const seen = (version: string) => {
        const options = [`-${version}`, '-cipher', 'DEFAULT@SECLEVEL=0', '-alpn', 'h2'];
        return output('openssl', ['s_client', '-connect', `${address}:${port}`, ...options]);
      };
      const [oldest, old, current, newest] = await Promise.all(['tls1', 'tls1_1', 'tls1_2', 'tls1_3'].map(seen));
      for (const text of [oldest, old]) assert.match(text!, /Cipher is \(NONE\)/);
      for (const text of [current, newest]) {
        assert.match(text!, /Acceptable client certificate CA names\n.*test authority/);
      }
    },
  },
  {
    name: 'requires the certificate again from a returning client',
    needs: ['certificates', 'tcp'],
    async run(cluster) {
      const { trusted } = await cluster.certificates();
      const credentials = new ChangingCredentials(trusted.b!);
      const { address: host, port } = (await startWith(cluster, 'b', credentials)).transport.address();
      const where = { host, port, ca: trusted.a!.ca, ALPNProtocols: ['h2'], checkServerIdentity: () => undefined };
      for (const _ of ['with its first certificate', 'with the next one']) {
        const first = connect({ ...where, ...trusted.a!, maxVersion: 'TLSv1.2' });
        const [session] = (await once(first, 'session')) as [Buffer];
        first.destroy();
        const second = connect({ ...where, session, maxVersion: 'TLSv1.2' });
        await assert.rejects(once(second, 'secureConnect'));
        second.destroy();
        credentials.change({ ...trusted.b! });
      }
    },
  },
  {
    name: 'rotates certificates without losing a message or a connection',
    needs: ['certificates'],
    async run(cluster) {
      const { trusted } = await cluster.certificates();
      const credentials = new ChangingCredentials(trusted.a!);
      const a = await startWith(cluster, 'a', credentials);
      const b = await startWith(cluster, 'b', trusted.b!);
      a.knows(b);
      b.knows(a);
      await a.sendUntilReceived(b, heartbeat(0));
      await b.sendUntilReceived(a, heartbeat(0));
      const before = b.received.length;
      const renewed = () => cluster.logger.at('info').filter((line) => /renewed its connection/.test(line)).length;
      credentials.change({ ...trusted.a! });
      let round = 0;
      // A transport that logs the renewal differently, or rotates in another way, gets a fixed time instead.
      const end = performance.now() + renewalMs;
      while (renewed() < 2 && performance.now() < end) {
        a.transport.send('b', heartbeat(++round));
        await new Promise((resolve) => setImmediate(resolve));
      }
      a.transport.send('b', heartbeat(++round));
      const received = (await b.receives(before + round)).slice(before);
      assert.deepEqual(
        received.map(({ message }) => message.type === 'heartbeatRequest' && message.round),
        Array.from({ length: round }, (_, i) => i + 1),
      );
      for (const node of [a, b]) assert.ok(node.reachability.every(({ reachable }) => reachable));
    },
  },
];
