import { describe, expect, it, vi } from 'vitest';
import { after, clock, until } from './support/clock.js';
import { placeOf, TestCluster } from './support/cluster.js';
import { Counter } from './support/counter.js';

// An unhandled rejection or exception fails the run.
const rejecting = () => Promise.reject(new Error('down'));
const counterWith = (methods) => ({ stateMachine: Object.assign(new Counter(), methods) });

describe("a health check's result always has a level and text", () => {
  const cycle = {};
  cycle.self = cycle;

  it.each([
    [false, 'degraded'],
    [{ level: 'warning' }, 'degraded'],
    [{ healthy: false, message: 'the database is down' }, 'unhealthy'],
    [[{ one: 1 }], 'healthy'],
    [{ level: 'degraded', message: 5n, nextStep: cycle }, 'degraded'],
  ])('%o is %s, also in a report to another member', async (result, level) => {
    await using cluster = await TestCluster.start(['a', 'b']);
    const node = await cluster.leader();
    const other = await cluster.follower();
    await node.healthCheck();
    node.addHealthCheck('database', async () => result);
    await node.healthCheck();
    const { checks } = (await other.memberReport(node.nodeId)).health;
    const message = typeof result.message === 'string' ? result.message : expect.any(String);
    const expected = { level, healthy: level !== 'unhealthy', message, nextStep: expect.any(String) };
    expect(checks.find(({ name }) => name === 'database')).toMatchObject(expected);
  });
});

it.each([
  [true, 'healthy'],
  [{ level: 'degraded', message: new Error('the database is down') }, 'Error: the database is down'],
])("a health check's result %# gives neither advice nor a stack", async (result, message) => {
  await using cluster = await TestCluster.start(['a']);
  await cluster.node('a').healthCheck();
  cluster.node('a').addHealthCheck('database', () => result);
  const { checks } = await cluster.node('a').healthCheck();
  expect(checks.find(({ name }) => name === 'database')).toMatchObject({ message, nextStep: null });
});

it('a section that is not JSON is left out of a report to another member', async () => {
  await using cluster = await TestCluster.start(['a', 'b']);
  await cluster.leader();
  cluster.node('a').addReportSection('rows', () => 5n);
  cluster.node('a').addReportSection('name', () => 'orders');
  const sectionsAt = async (id) =>
    (await cluster.node(id).memberReport('a', { sections: { rows: 1, name: 1 } })).sections;
  expect(await sectionsAt('b')).toEqual({ name: 'orders' });
  expect(await sectionsAt('a')).toEqual({ rows: 5n, name: 'orders' });
});

it("a logger's rejection is ignored, and an observer's is logged", async () => {
  const logger = { error: vi.fn() };
  await using cluster = new TestCluster(['a', 'b']);
  await cluster.start('a', { logger: { info: rejecting, warn: rejecting, error: rejecting } });
  await cluster.start('b', { logger, observer: { applied: rejecting, spanBegan: rejecting } });
  await cluster.node('b').apply({ add: 1 });
  await cluster.node('b').snapshot();
  expect(logger.error).toHaveBeenCalledWith(expect.objectContaining({ method: 'applied' }), 'an observer threw');
});

describe('a state machine may', () => {
  it('give its wake time and its size as bigints', async () => {
    let wakeTime = 50n;
    const onWake = () => {
      wakeTime = undefined;
    };
    const quotaUsage = () => ({ bytes: 9n, quotaBytes: 10n });
    const options = counterWith({ nextWakeTime: () => wakeTime, onWake, quotaUsage });
    await using cluster = await TestCluster.start(['a'], options);
    await until(() => wakeTime === undefined);
    await after(1_000);
    const { checks } = await cluster.node('a').healthCheck();
    expect(checks.find(({ name }) => name === 'quota').level).toBe('degraded');
  });

  it('give no version for a command', async () => {
    await using cluster = await TestCluster.start(['a'], counterWith({ versionOf() {} }));
    expect((await cluster.node('a').apply({ add: 2 })).value).toBe(2);
  });
});

describe('a call uses what its arguments held at the call', () => {
  it('in a session that is not open yet', async () => {
    await using cluster = await TestCluster.start(['a']);
    const session = cluster.node('a').session();
    const command = { add: 0 };
    const results = await Promise.all([1, 2, 3].map((add) => session.apply(Object.assign(command, { add }))));
    expect(results.map(({ value }) => value)).toEqual([1, 3, 6]);
  });

  it('for the metadata of a new member', async () => {
    await using cluster = await TestCluster.start(['a']);
    await cluster.start('x', { peers: [] });
    const metadata = { zone: 'north' };
    const added = (await cluster.leader()).addNode(...placeOf('x'), { learner: true, metadata });
    metadata.zone = 'south';
    await added;
    expect(cluster.node('a').configuration().configuration.members[1].metadata).toEqual({ zone: 'north' });
  });

  it("for a read's minIndex", async () => {
    await using cluster = await TestCluster.start(['a', 'b']);
    const options = { minIndex: 1e6, timeoutMs: 1_000 };
    const read = (await cluster.follower()).read('total', options);
    options.minIndex = 0;
    await expect(read).rejects.toMatchObject({ code: 'RAFT_TIMEOUT' });
  });
});

it('the commands that wait for their session count towards maxMemoryBytes', async () => {
  await using cluster = new TestCluster(['a', 'b'], { maxMemoryBytes: 8 * 1024 * 1024 });
  const session = (await cluster.start('a')).session();
  const startedAt = clock.now();
  const calls = Array.from({ length: 20 }, () => session.apply({ add: 1, text: 'x'.repeat(500_000) }));
  await expect(Promise.all(calls)).rejects.toMatchObject({ code: 'RAFT_OVERLOADED' });
  expect(clock.now()).toBe(startedAt);
});

it('the commands that have given up waiting for their session count no longer', async () => {
  await using cluster = new TestCluster(['a', 'b'], { maxMemoryBytes: 8 * 1024 * 1024 });
  const session = (await cluster.start('a')).session();
  const command = { add: 1, text: 'x'.repeat(500_000) };
  for (let i = 0; i < 20; i++) await expect(session.apply(command, { timeoutMs: 10 })).rejects.toThrow();
  await cluster.start('b');
  expect((await session.apply(command)).value).toBe(1);
});

it('replaceNodes takes one id as that id, and not as text that contains others', async () => {
  await using cluster = await TestCluster.start(['a']);
  const node = await cluster.leader();
  for (const [port, id] of ['n1', 'n10'].entries())
    await cluster.addAbsent(id, {}, { id, address: 'memory', port: port + 1 });
  await node.replaceNodes({ remove: 'n10' });
  expect(node.configuration().configuration.learners).toEqual(['n1']);
});
