import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createNode, createStorage } from '@raft/config';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { encryptedStorage, tlsFiles } from '@raft/security';
import { grpcTransport } from '@raft/transport-grpc';
import { tcpTransport } from '@raft/transport-tcp';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { newFolder, newProject } from '../../../tooling/vitest/folders.ts';
import { collectWarnings } from '../../../tooling/vitest/option-warnings.ts';
import { recordingLogger } from '../../../tooling/vitest/recording-logger.ts';
import { Sum } from '../../../tooling/vitest/sum.ts';
import { transportValues } from '../src/node/given/transport-keys.js';
import { keyPaths } from '../src/schema/catalog.js';
import { certificateFiles, listFile } from './support/certificates.js';

const secret = 'a secret that is long enough';
const host = '127.0.0.1';
const base = {
  node_id: 'a',
  peers: [{ id: 'a', address: 'memory', port: 1 }],
  admin_api: { enabled: false },
  observability: { metrics: { enabled: false } },
};

async function nodeWith(settings, parts = {}) {
  const lines = [];
  const node = await createNode([base, settings], {
    env: {},
    stateMachine: new Sum(),
    storage: memoryStorage(),
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
    logger: recordingLogger(lines),
    ...parts,
  });
  onTestFinished(() => node.stop({ graceful: false }));
  const warnings = () => lines.filter(({ level, message }) => level === 'warn' && message.includes('given in code'));
  return { node, lines, warned: () => warnings().map(({ fields }) => fields.key) };
}

const warnedOf = async (settings, parts = {}) => (await nodeWith(settings, parts)).warned();
const refusedOf = (settings, parts = {}) =>
  nodeWith(settings, parts).then(
    () => [],
    ({ details }) => details.problems.map(({ path }) => path),
  );
const nested = (key, value) => key.split('.').reduceRight((inner, name) => ({ [name]: inner }), value);
const discovery = Object.fromEntries(
  ['start', 'stop', 'register', 'unregister', 'getNodes', 'watch'].map((name) => [name, async () => []]),
);

describe('a key beside a part that is given in code', () => {
  it.each([
    ['security.allow_unauthenticated', true],
    ['bind_addr', '127.0.0.1'],
    ['bind_port', 1],
    ['advertise_addr', 'memory'],
    ['transport.type', 'tcp'],
    ['transport.enable_compression', true],
    ['resilience.circuit_breaker_threshold', 9],
    ['storage.type', 'level'],
    ['storage.path', '/var/lib/unused'],
    ['storage.sqlite.page_cache', '1MiB'],
    ['storage.compact_on_start', true],
    ['storage.disk_reserve', '1GiB'],
    ['discovery.service_name', 'other'],
    ['resilience.max_retries', 9],
    ['observability.logging.enable_structured', false],
  ])('%s causes a warning', async (key, value) => {
    expect(await warnedOf(nested(key, value), { discovery })).toEqual([key]);
  });

  it('is known for the whole group of the transport', async () => {
    const known = Object.keys(transportValues(tcpTransport({ host }), (await nodeWith({})).node.config));
    expect(keyPaths.filter((key) => key.startsWith('transport.') && !known.includes(key))).toEqual([]);
  });

  it('causes no warning at its default, or if the node applies it', async () => {
    const settings = { storage: { type: 'sqlite', max_batch_size: 7 }, discovery: { auto_join: false } };
    expect(await warnedOf(settings, { discovery })).toEqual([]);
    expect(await warnedOf({}, { transport: tcpTransport({ host, timeoutMs: 5 }) })).toEqual([]);
  });

  it.each([tcpTransport, grpcTransport])('causes no warning if the transport has it: %o', async (create) => {
    const settings = { security: { cluster_secret: secret }, transport: { timeout: '3s' } };
    expect(await warnedOf(settings, { transport: create({ clusterSecret: secret, timeoutMs: 3_000 }) })).toEqual([]);
    expect(await warnedOf(settings, { transport: create({ clusterSecret: secret }) })).toEqual(['transport.timeout']);
  });

  it('is no cause for a warning that the default of bind_addr follows the own address', async () => {
    expect(await warnedOf({ peers: [{ id: 'a', address: host, port: 1 }] })).toEqual([]);
  });

  it('is an error if it is a secret that the transport does not use', async () => {
    const security = { cluster_secret: secret };
    for (const options of [undefined, { host }, { clusterSecret: `not ${secret}` }]) {
      const parts = options && { transport: tcpTransport(options) };
      expect(await refusedOf({ security }, parts)).toEqual(['security.cluster_secret']);
    }
    const changing = { security: { ...security, previous_cluster_secrets: ['old'] } };
    const transport = tcpTransport({ clusterSecret: secret });
    expect(await refusedOf(changing, { transport })).toEqual(['security.previous_cluster_secrets']);
  });

  it('is an error for each part of TLS that the transport lacks', { tags: ['variant'] }, async () => {
    const files = await certificateFiles('a');
    const security = { ...files, enable_mtls: true, crl_file: await listFile(), min_tls_version: 'TLSv1.3' };
    const refusedWith = (tls, crlFile) => {
      const { cert_file: certFile, key_file: keyFile, ca_file: caFile } = files;
      const credentials = tlsFiles({ certFile, keyFile, caFile, crlFile, checkIntervalMs: 0 });
      return refusedOf({ security }, { transport: tcpTransport({ host, tls: { credentials, ...tls } }) });
    };
    const all = ['security.enable_mtls', 'security.min_tls_version', 'security.crl_file'];
    expect(await refusedOf({ security })).toEqual(all);
    expect(await refusedWith({ mutual: false })).toEqual(all);
    expect(await refusedWith({ skipVerify: true })).toEqual(all);
    expect(await refusedWith({ minVersion: 'TLSv1.3' }, security.crl_file)).toEqual([]);
  });

  it('is a warning of the process if there is no log', async () => {
    const warnings = collectWarnings();
    await nodeWith({ bind_port: 1 }, { logger: undefined });
    expect(warnings).toEqual([expect.stringContaining('bind_port has no effect')]);
  });

  it('causes one warning when a reload finds it, and a secret is rejected', async () => {
    const settings = {};
    const { node, warned, lines } = await nodeWith(settings);
    settings.bind_port = 1;
    await node.reload();
    await node.reload();
    expect(warned()).toEqual(['bind_port']);
    settings.security = { cluster_secret: secret };
    await expect(node.reload()).rejects.toThrow('security.cluster_secret must agree with the transport');
    expect(JSON.stringify(lines)).not.toContain(secret);
  });

  it("changes the transport's circuit breaker once it has started, and only if it is set", async () => {
    const transport = tcpTransport({ host: '127.0.0.1', port: 0 });
    const change = vi.spyOn(transport, 'changeCircuitBreaker');
    await (await nodeWith({}, { transport })).node.reload();
    const { node, warned } = await nodeWith({ resilience: { circuit_breaker_threshold: 9 } }, { transport });
    expect(change).not.toHaveBeenCalled();
    await node.start();
    expect(warned()).toEqual([]);
    expect(change).toHaveBeenCalledWith(expect.objectContaining({ circuitBreakerThreshold: 9 }));
  });

  it("keeps a limit of the transport's circuit breaker whose key is not set", async () => {
    const transport = tcpTransport({
      host,
      circuitBreaker: { circuitBreakerThreshold: 0, circuitBreakerTimeoutMs: 1_000 },
    });
    const change = vi.spyOn(transport, 'changeCircuitBreaker');
    await (await nodeWith({ resilience: { circuit_breaker_timeout: '7s' } }, { transport })).node.reload();
    expect(change).toHaveBeenCalledWith({ circuitBreakerThreshold: 0, circuitBreakerTimeoutMs: 7_000 });
  });

  it('resets a limit whose key a reload removes before the start', async () => {
    const transport = tcpTransport({ host, circuitBreaker: { circuitBreakerThreshold: 9 } });
    const change = vi.spyOn(transport, 'changeCircuitBreaker');
    const settings = { resilience: { circuit_breaker_threshold: 9 } };
    const { node } = await nodeWith(settings, { transport });
    settings.resilience = {};
    await node.reload();
    expect(change).toHaveBeenCalledWith(expect.objectContaining({ circuitBreakerThreshold: 5 }));
  });

  it('encrypts the store', async () => {
    const storage = memoryStorage();
    const security = { enable_encryption: true, encryption_key: 'ab'.repeat(32) };
    const { node, warned } = await nodeWith({ security }, { storage });
    await node.start();
    await node.stop();
    await expect(RaftNode.inspect(storage)).rejects.toThrow(/encrypted/);
    expect(warned()).toEqual([]);
  });
});

describe.each([
  ['plain', {}],
  ['encrypted', { enable_encryption: true, encryption_key: 'ab'.repeat(32) }],
])('a given store beside another in storage.path: %s', { tags: ['variant'] }, (_, security) => {
  const member = { nodeId: 'a', clusterId: 'default', address: 'memory', port: 1 };

  async function directory({ isRecovered, isMarked = isRecovered, path = newFolder() }) {
    const settings = { security, storage: { type: 'level', path } };
    const { storage } = await createStorage([base, settings], { env: {} });
    await RaftNode.bootstrap({ storage, ...member });
    if (isRecovered) await RaftNode.recoverCluster({ storage, ...member });
    if (isMarked) writeFileSync(join(path, 'raft.restored'), '');
    return settings;
  }

  async function logOfStart(settings, storage) {
    const { node, lines } = await nodeWith(settings, { storage });
    await node.start();
    await expect.poll(() => node.isLeader).toBe(true);
    await node.stop();
    return lines.map(({ message }) => message).join('\n');
  }

  it('does not start empty while that one waits for its first start', async () => {
    const storage = memoryStorage();
    await expect(logOfStart(await directory({ isRecovered: true }), storage)).rejects.toThrow('would start empty');
    expect(await RaftNode.hasState(storage)).toBe(false);
  });

  it('starts with a warning if it has data itself', async () => {
    const storage = memoryStorage();
    await logOfStart({ security }, storage);
    expect(await logOfStart(await directory({ isRecovered: true }), storage)).toContain('and is not used');
  });

  it('does not open one in the default path, and warns of it while it is empty itself', async () => {
    const before = process.cwd();
    process.chdir(newProject());
    onTestFinished(() => process.chdir(before));
    const storage = memoryStorage();
    await logOfStart({ security }, storage);
    const { path } = (await nodeWith({})).node.config.storage;
    await directory({ isRecovered: true, path });
    const settings = { security, storage: { type: 'level' } };
    expect(await logOfStart(settings, storage)).not.toContain('#operations');
    expect(await logOfStart(settings, memoryStorage())).toContain('is empty, but');
  });

  it('starts empty beside older data, with a warning, and is opened only once', async () => {
    const storage = memoryStorage();
    const open = vi.spyOn(storage, 'open');
    expect(await logOfStart(await directory({ isRecovered: false }), storage)).toContain('is empty, but');
    expect(open).toHaveBeenCalledOnce();
  });

  it.each([false, true])('leaves one alone that another node runs on; it was once restored: %s', async (isMarked) => {
    const settings = await directory({ isRecovered: false, isMarked });
    if (isMarked) await logOfStart(settings, memoryStorage());
    // LevelDB begins new files whenever it is opened.
    const files = readdirSync(settings.storage.path);
    await logOfStart(settings, memoryStorage());
    expect(readdirSync(settings.storage.path)).toEqual(files);
  });

  it('finds no marker once a node has started on the restored store', async () => {
    const settings = await directory({ isRecovered: true });
    await logOfStart(settings, undefined);
    await expect.poll(() => readdirSync(settings.storage.path)).not.toContain('raft.restored');
  });

  it('starts without a word if both are the same', async () => {
    const settings = await directory({ isRecovered: true });
    const { storage } = await createStorage([base, { storage: settings.storage }], { env: {} });
    expect(await logOfStart(settings, storage)).not.toMatch(/#operations|storage\.path/);
  });
});

it('scheduled backups need a key beside an encrypted storage that is given in code', async () => {
  const key = Buffer.from(crypto.getRandomValues(new Uint8Array(32))).toString('base64');
  const encrypted = () => ({ storage: encryptedStorage(memoryStorage(), { key }) });
  const directory = newFolder();
  expect(await refusedOf({ backup: { directory } }, encrypted())).toEqual(['backup.encryption_key']);
  expect(await refusedOf({ backup: { directory, encryption_key: key } }, encrypted())).toEqual([]);
  expect(await refusedOf({}, encrypted())).toEqual([]);
  expect(await refusedOf({ backup: { directory } })).toEqual([]);
});
