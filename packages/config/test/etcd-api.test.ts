import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { KvStateMachine } from '@raft/kv';
import { createAuthority, issueCertificate } from '@raft/security';
import { Etcd3 } from 'etcd3';
import { expect, it, onTestFinished, vi } from 'vitest';
import { otherLoopback } from '../../../tooling/vitest/platform.ts';
import { createNode } from '../src/index.js';

vi.setConfig({ testTimeout: 60_000 });

const base = {
  node_id: 'a',
  peers: [{ id: 'a', address: 'memory', port: 1 }],
  admin_api: { enabled: false },
  storage: { type: 'memory' },
  transport: { type: 'memory' },
} as const;

/** Resolves with the URL that the node logs, if any. */
async function start(etcd_api: object, stateMachine: object = new KvStateMachine()): Promise<string | undefined> {
  let log = '';
  const logTo = { write: (line: string) => (log += line) };
  const node = await createNode({ ...base, etcd_api: { bind_port: 0, ...etcd_api } }, { env: {}, stateMachine, logTo });
  onTestFinished(() => node.stop());
  await node.start();
  return /https?:\/\/[\w.]+:\d+/.exec(log)?.[0];
}

function clientOf(hosts: string, options = {}): Etcd3 {
  const client = new Etcd3({ hosts, ...options });
  onTestFinished(() => client.close());
  return client;
}

it("etcd's protocol is served only when enabled, at the configured address and with the configured limits", async () => {
  expect(await start({})).toBeUndefined();
  const limits = { max_request_size: '1KiB', max_txn_ops: 1, progress_notify_interval: '20ms' };
  const url = await start({ enabled: true, bind_addr: otherLoopback, advertise_url: 'http://a.example:1', ...limits });
  expect(url).toMatch(new RegExp(`^http://${otherLoopback}:(?!2379$)`));
  const client = clientOf(url);
  await expect(client.put('a').value('x'.repeat(1_024)).exec()).rejects.toThrow('request is too large');
  const get = { request_range: { key: Buffer.from('a') } };
  await expect(client.kv.txn({ success: [get, get] })).rejects.toThrow('too many operations');
  const watch = (await client.watchClient.watch()).on('error', () => {});
  const responses = [];
  watch.on('data', (response) => responses.push(response));
  watch.write({ create_request: { key: Buffer.from('a'), progress_notify: true } });
  await vi.waitFor(async () => {
    expect(responses.length).toBeGreaterThan(1);
    expect((await client.cluster.memberList({})).members[0].clientURLs).toEqual(['http://a.example:1']);
  }, 30_000);
  watch.cancel();
});

it("etcd's protocol is served over TLS, to certificates with the default role", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-etcd-api-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const own = await issueCertificate({ authority: await createAuthority({ keyBits: 2048 }), nodeId: 'a' });
  const tls = Object.fromEntries(['cert', 'key', 'ca'].map((name) => [`${name}_file`, join(folder, name)]));
  for (const name of ['cert', 'key', 'ca']) writeFileSync(join(folder, name), own[name]);
  const [certChain, privateKey, rootCertificate] = [own.cert, own.key, own.ca].map((text) => Buffer.from(text));
  const client = clientOf(await start({ enabled: true, tls, default_role: 'read' }), {
    credentials: { certChain, privateKey, rootCertificate },
    grpcOptions: { 'grpc.ssl_target_name_override': 'a' },
  });
  expect(await client.get('a')).toBeNull();
  await expect(client.put('a').value('1').exec()).rejects.toThrow('permission denied');
});

it("etcd's protocol needs the map, and consent to be open to the network", async () => {
  const other = { apply() {}, async *snapshot() {}, restore() {} };
  await expect(start({ enabled: true }, other)).rejects.toThrow('needs the KvStateMachine');
  const open = { enabled: true, bind_addr: '0.0.0.0' };
  await expect(start(open)).rejects.toThrow('etcd_api.allow_unauthenticated');
  const allowed = { ...base, etcd_api: { ...open, allow_unauthenticated: true } };
  expect((await createNode(allowed, { env: {}, stateMachine: new KvStateMachine() })).state).toBe('created');
});
