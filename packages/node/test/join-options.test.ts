/** Tests the options that need only one member and no waiting in real time. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { lock } from '@raft/coordination';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { newFolder, quiet, recordingLogger } from '../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../src/index.ts';

// On a slow disk SQLite starts a thread of its own, whatever `thread` says.
vi.mock('../../storage-sqlite/src/disk-probe.js', () => ({ isDiskQuick: async () => true }));

const joinHere = (options) => joinCluster({ thread: false, ...options });

it('config may be a URL and overrides the options, and variables override both', async () => {
  const file = join(newFolder(), 'raft.yaml');
  writeFileSync(file, 'node_id: from-file\ncluster_id: from-file\n');
  vi.stubEnv('RAFT_CLUSTER_ID', 'from-variable');
  onTestFinished(() => vi.unstubAllEnvs());
  const peers = `from-file=127.0.0.1:${(await freePorts(1))[0]}`;
  await using cluster = await joinHere({ dir: newFolder(), id: 'from-option', peers, config: pathToFileURL(file) });
  expect(cluster.nodeId).toBe('from-file');
  expect(cluster.clusterId).toBe('from-variable');
});

it('joinCluster gives its zone to the member', async () => {
  await using cluster = await joinHere({ dir: newFolder(), zone: 'eu-west-1a', config: quiet });
  expect((await cluster.clusterInfo()).nodes).toMatchObject([{ zone: 'eu-west-1a' }]);
});

it.each(['', 1, 'eu west', 'z'.repeat(129)])('joinCluster rejects the zone %j', async (zone) => {
  const rejection = { code: 'RAFT_INVALID_CONFIG', message: expect.stringContaining('zone') };
  await expect(joinHere({ dir: newFolder(), zone })).rejects.toMatchObject(rejection);
});

it.each([false, 'debug', {}])('joinCluster rejects the logger %j', async (logger) => {
  await expect(joinHere({ dir: newFolder(), logger })).rejects.toThrow('a logger, such as pino or console');
});

it('joinCluster rejects the id option if neither peers nor discovery is given', async () => {
  await expect(joinHere({ dir: newFolder(), id: 'a' })).rejects.toThrow('neither peers nor discovery');
});

it('joinCluster rejects a directory that was written with a custom state machine if the stateMachine option is missing', async () => {
  const dir = newFolder();
  const stateMachine = new URL('support/bank.mjs', import.meta.url);
  await (await joinHere({ dir, stateMachine })).stop();
  await expect(joinHere({ dir })).rejects.toThrow("runs the state machine 'bank'");
});

describe.each([
  ['dir', 'leader'],
  ['endpoints', 'client'],
])('with %s', (shape, role) => {
  let member;
  let options;
  beforeAll(async () => {
    const [adminPort] = await freePorts(1);
    const own = { dir: newFolder(), adminPort, config: quiet };
    member = await joinHere(own);
    options = shape === 'dir' ? own : { endpoints: `127.0.0.1:${adminPort}` };
  });
  afterAll(() => member.stop());

  it('a signal that has aborted rejects the call', async () => {
    await expect(joinHere({ ...options, signal: AbortSignal.abort('enough') })).rejects.toBe('enough');
  });

  it('signal has no effect once the process has joined', async () => {
    const abort = new AbortController();
    await using cluster = await joinHere({ ...options, signal: abort.signal });
    abort.abort();
    expect(await cluster.kv.set('key', 1)).toMatchObject({ ok: true });
    expect(cluster).toMatchObject({ state: 'running', role, isLeader: shape === 'dir' });
  });

  it('thread: false starts no worker thread, even when a lock is acquired', async () => {
    const onWorker = vi.fn();
    process.on('worker', onWorker);
    onTestFinished(() => process.off('worker', onWorker));
    await using cluster = await joinHere(options);
    await (await lock(cluster.kv, 'brief')).release();
    expect(onWorker).not.toHaveBeenCalled();
  });

  it('an exception in an event listener is reported to the logger option', async () => {
    const log = vi.fn();
    const cluster = await joinHere({ ...options, logger: { ...recordingLogger(), warn: log, error: log } });
    cluster.on('node.stopped', () => JSON.parse('broken'));
    await cluster.stop();
    await expect.poll(() => log.mock.calls.flat().join()).toContain('listener');
  });

  it('stop rejects a wrong option, and stops nothing', async () => {
    await using cluster = await joinHere(options);
    await expect(cluster.stop({ graceful: 'no' })).rejects.toThrow('graceful');
    await expect(cluster.stop({ timeoutMs: '5s' })).rejects.toThrow('timeoutMs');
    await expect(cluster.stop({ releaseAfterMs: '5s' })).rejects.toThrow('releaseAfterMs');
    expect(await cluster.kv.set('key', 1)).toMatchObject({ ok: true });
  });

  it.each([
    [{ timeoutMs: 0 }, 1],
    [{ timeoutMs: 600_000, releaseAfterMs: 0 }, 0],
    [{ timeoutMs: 600_000, releaseAfterMs: 0, graceful: false }, 1],
  ])('stop(%j) aborts the signal of a held lock, and leaves %i locks unreleased in the cluster', async (how, left) => {
    await member.kv.deleteRange({ prefix: '' });
    const cluster = await joinHere(options);
    const held = await lock(cluster.kv, 'report', { ttlMs: 600_000 });
    await cluster.stop(how);
    expect(held.signal.aborted).toBe(true);
    expect(await member.kv.count('_coordination/lock/')).toBe(left);
  });

  it('a non-graceful stop ends a graceful stop that is waiting for a lock holder', async () => {
    const cluster = await joinHere(options);
    await lock(cluster.kv, 'kept', { ttlMs: 600_000 });
    const waiting = cluster.stop({ timeoutMs: 600_000 });
    expect(cluster.state).toBe('stopping');
    await Promise.all([waiting, cluster.stop({ graceful: false })]);
    expect(cluster.state).toBe('stopped');
    await expect(cluster.stats()).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  });
});
