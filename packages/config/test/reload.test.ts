import { rmSync, writeFileSync } from 'node:fs';
import { type ConfiguredNode, type CreateNodeOptions, createNode } from '@raft/config';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Line, recordingLogger } from '../../../tooling/vitest/recording-logger.ts';
import { Sum } from '../../../tooling/vitest/sum.ts';
import { withoutAdmin } from './support/environment.js';
import { fileWith } from './support/files.js';
import { outcomeOf } from './support/outcome.js';

const textWith = (keys: string): string => `consensus: { node_id: a, storage: { type: memory }, ${keys} }`;

interface Running {
  readonly node: ConfiguredNode;
  readonly lines: Line[];
  write(keys: string): void;
}

/** Its lines are kept, or written to `logTo`. */
async function running(keys = '', logTo?: CreateNodeOptions['logTo']): Promise<Running> {
  const env = { ...withoutAdmin, RAFT_TRANSPORT__TYPE: 'memory', RAFT_NODE_ID: 'a' };
  const file = fileWith(textWith(keys));
  const lines: Line[] = [];
  const output = logTo === undefined ? { logger: recordingLogger(lines) } : { logTo };
  const node = await createNode(file, { env, stateMachine: new Sum(), ...output });
  onTestFinished(() => node.stop());
  await node.start();
  return { node: node as unknown as ConfiguredNode, lines, write: (next) => writeFileSync(file, textWith(next)) };
}

describe('a reload', () => {
  it('applies live keys, and lists those that need a restart', async () => {
    const { node, write, lines } = await running('raft: { apply_timeout: 5s }');
    write('raft: { heartbeat_interval: 100ms, pre_vote: false }, cluster_id: other');
    const result = await node.reload();
    expect(result).toEqual({
      applied: ['raft.heartbeat_interval', 'raft.apply_timeout'],
      restart: ['cluster_id', 'raft.pre_vote'],
    });
    expect(node.config.raft).toMatchObject({ heartbeat_interval: 100, apply_timeout: 30_000, pre_vote: true });
    expect(lines).toContainEqual(expect.objectContaining({ level: 'warn', fields: { restart: result.restart } }));
  });

  it('derives snapshot_min_bytes from the threshold, as updateConfig does, unless it is set', async () => {
    const { node, write } = await running('peers: [{ id: a, address: memory, port: 7000 }]');
    const reload = (raft: string) => {
      write(`peers: [{ id: a, address: memory, port: 7000 }], raft: { ${raft} }`);
      return node.reload();
    };
    const minBytes: number[] = [];
    node.on('config.updated', ({ data }) => minBytes.push(data.changes.snapshotMinBytes?.to));
    await node.updateConfig({ snapshotThreshold: 1_000 });
    await reload('');
    await reload('snapshot_threshold: 1000');
    expect(node.config.raft.snapshot_min_bytes).toBe(0);
    await reload('snapshot_threshold: 1000, snapshot_min_bytes: 64MiB');
    expect(minBytes).toEqual([0, 2 ** 26, 0, 2 ** 26]);
    expect(await node.updateConfig({ snapshotThreshold: 500 })).not.toHaveProperty('snapshotMinBytes');
  });

  it('changes nothing when the file is gone, and says so', async () => {
    const { node, lines } = await running('raft: { apply_timeout: 5s }');
    rmSync(node.configFiles[0]!);
    await expect(node.reload()).rejects.toThrow('the file does not exist, but must');
    expect(node.config.raft.apply_timeout).toBe(5_000);
    expect(lines.filter(({ level }) => level === 'error')).toHaveLength(1);
  });

  it('reverts updateConfig, whose changes the configuration shows until then', async () => {
    const { node } = await running();
    await node.updateConfig({ heartbeatIntervalMs: 200 });
    expect(node.config.raft.heartbeat_interval).toBe(200);
    expect(await node.reload()).toEqual({ applied: ['raft.heartbeat_interval'], restart: [] });
    expect(node.config.raft.heartbeat_interval).toBe(150);
    // Also an option whose key is in a nested group, and one without a key.
    await node.updateConfig({ logRaftDetails: true, scrubBytesPerSecond: 0 });
    expect(node.config.observability.logging.log_raft_details).toBe(true);
    expect(await node.reload()).toEqual({ applied: ['observability.logging.log_raft_details'], restart: [] });
    expect(await node.updateConfig({ scrubBytesPerSecond: 0 })).toHaveProperty('scrubBytesPerSecond.from', 2 ** 20);
    expect(await node.updateConfig({ logRaftDetails: true })).toHaveProperty('logRaftDetails.from', false);
  });

  it('changes nothing when anything in it is wrong', async () => {
    const { node, write } = await running();
    write('raft: { apply_timeout: 5s, heartbeat_interval: 5s }');
    expect(await outcomeOf(node.reload())).toBe('RAFT_INVALID_CONFIG');
    expect(node.config.raft).toMatchObject({ apply_timeout: 30_000, heartbeat_interval: 150 });
  });

  it('must be consistent with the keys that stay unchanged until a restart', async () => {
    const { node, write } = await running();
    // Fits the new size of messages, which is not in effect.
    write('raft: { snapshot_chunk_size: 8MiB, apply_timeout: 5s }, transport: { max_message_size: 16MiB }');
    await expect(node.reload()).rejects.toThrow(/until a restart: raft.snapshot_chunk_size is 8MiB, but must be/);
    expect(node.config.raft.apply_timeout).toBe(30_000);
  });

  it('restores the default of a removed key', async () => {
    const { node, write } = await running('advanced: { disk_stall_timeout: 9s }');
    write('raft: { election_timeout_max: 3s }');
    expect((await node.reload()).applied).toEqual(['raft.election_timeout_max', 'advanced.disk_stall_timeout']);
    expect(node.config.advanced.disk_stall_timeout).toBe(3_000);
  });

  it('derives defaults again from the changed keys', async () => {
    const { node } = await running();
    const derived = ({ raft, election, advanced }: ConfiguredNode['config']) => ({
      leaderLeaseTimeoutMs: raft.leader_lease_timeout,
      leaderStickinessMs: election.leader_stickiness,
      diskStallTimeoutMs: advanced.disk_stall_timeout,
      loopStallTimeoutMs: advanced.loop_stall_timeout,
    });
    const before = derived(node.config);
    const changes = await node.updateConfig({ electionTimeoutMinMs: 1_500, electionTimeoutMaxMs: 3_000 });
    const after = derived(node.config);
    for (const name of Object.keys(before) as (keyof typeof before)[]) {
      expect(changes[name]).toEqual({ from: before[name], to: after[name] });
    }
  });

  it('is fully applied when config.reloaded is emitted', async () => {
    const { node, write, lines } = await running('observability: { logging: { level: silent } }');
    const told: number[] = [];
    node.on('config.reloaded', () => {
      told.push(node.config.raft.apply_timeout);
      throw new Error('which is logged at the new level');
    });
    write('raft: { apply_timeout: 5s }');
    await node.reload();
    expect(told).toEqual([5_000]);
    expect(lines).toContainEqual(expect.objectContaining({ message: 'an event listener failed' }));
  });

  it('emits every changed key, including those that are not options of RaftNode', async () => {
    const { node, write } = await running();
    const told: unknown[] = [];
    node.on('config.updated', ({ type }) => told.push(type));
    node.on('config.reloaded', ({ data }) => told.push(data.changed));
    write('observability: { logging: { level: warn } }');
    await node.reload();
    expect(told).toEqual(['config.updated', ['observability.logging.level']]);
  });

  it('is applied when updateConfig emits its event', async () => {
    const { node } = await running();
    const told: number[] = [];
    node.on('config.reloaded', () => told.push(node.config.raft.heartbeat_interval));
    await node.updateConfig({ heartbeatIntervalMs: 200 });
    expect(told).toEqual([200]);
  });

  it('changes nothing when the node rejects the options', async () => {
    const { node, write, lines } = await running();
    const before = node.config;
    write('observability: { logging: { level: silent } }, advanced: { max_memory_usage: 8MiB }');
    await expect(node.reload()).rejects.toThrow('maxMemoryBytes must be');
    expect(node.config).toEqual(before);
    expect(lines.filter(({ level }) => level === 'error')).toHaveLength(1);
  });

  it('switches the log between JSON and text', async () => {
    const text: string[] = [];
    const { node, write } = await running('', { write: (line) => text.push(line) });
    write('observability: { logging: { enable_structured: false } }');
    expect((await node.reload()).applied).toEqual(['observability.logging.enable_structured']);
    expect(text.at(-1)).toMatch(/^\[.+\] INFO: the configuration was reloaded/);
    write('');
    await node.reload();
    expect(JSON.parse(text.at(-1)!)).toMatchObject({ message: 'the configuration was reloaded' });
  });

  it('starts and stops metrics, and keeps counters when other keys change', async () => {
    const { node, write } = await running();
    const refused = async () =>
      /^raft_proposals_rejected_total.* (\d+)$/m.exec((await node.metrics())?.body ?? '')?.[1];
    expect(await outcomeOf(node.apply(1, { forward: false }))).toBe('RAFT_NO_LEADER');
    await expect.poll(refused, { timeout: 30_000 }).toBe('1');
    write('raft: { apply_timeout: 5s }');
    await node.reload();
    expect(await refused()).toBe('1');
    write('observability: { metrics: { enabled: false } }');
    await node.reload();
    expect(await node.metrics()).toBeUndefined();
    write('observability: { metrics: { prefix: orders_ } }');
    await node.reload();
    expect((await node.metrics())?.body).toContain('orders_term{');
  });

  it('follows a change of the file, and logs an invalid one', async () => {
    const { node, write, lines } = await running();
    node.watchConfig({ intervalMs: 20 });
    write('raft: { apply_timeout: 5s }');
    await vi.waitFor(() => expect(node.config.raft.apply_timeout).toBe(5_000), 30_000);
    write('raft: { apply_timeout: never }');
    const refused = expect.objectContaining({
      level: 'error',
      message: expect.stringMatching(/^the changed configuration was rejected/),
    });
    await vi.waitFor(() => expect(lines).toContainEqual(refused), 30_000);
    expect(node.config.raft.apply_timeout).toBe(5_000);
  });
});
