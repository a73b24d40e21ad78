import { describe, expect, it } from 'vitest';
import { recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { MemoryRegistry, memoryDiscovery, memoryTransport } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';
import { at, balanced, grown, membersOn, onPort, untilMembers, withIdOnly } from '../support/growing.js';

describe('a node with join', () => {
  it('becomes a voter through any member, beside others that join, and nobody logs a warning', async () => {
    const lines = [];
    await using cluster = await grown('bc', { logger: recordingLogger(lines) });
    const follower = await cluster.follower();
    await cluster.start('d', { join: [at('z'), at('d'), at(follower.nodeId)] });
    await untilMembers(cluster, 'a', 'a,b,c,d');
    await after(2_000);
    expect((await cluster.node('d').apply({ add: 1 })).value).toBe(101);
    expect(lines.filter(({ level }) => level === 'warn' || level === 'error')).toEqual([]);
    for (const node of cluster.nodes.values()) expect(node.clusterInfo().warnings).toBeUndefined();
  });

  it.each(['abc', 'dezb'])('joins through a load balancer before %s', async (ids) => {
    await using cluster = await grown('bc');
    for (const id of 'de') {
      await cluster.start(id, { join: 'balancer:1', transport: balanced(onPort(cluster, addressOf(id)), ids) });
    }
    await untilMembers(cluster, 'a', 'a,b,c,d,e');
  });

  it('joins at the own address of a member that answers only with its id', async () => {
    await using cluster = await grown('bc');
    await cluster.start('d', { join: [at('d'), at('b')], transport: withIdOnly(onPort(cluster, addressOf('d'))) });
    await untilMembers(cluster, 'a', 'a,b,c,d');
  });

  it('joins from a new address under a removed id, which the members still have in peers', async () => {
    await using cluster = await TestCluster.start([...'abc'], { stabilizationTimeMs: 100 });
    await cluster.node('a').barrier();
    await cluster.node('c').stop();
    await cluster.node('a').removeNode('c');
    cluster.storages.delete('c');
    await cluster.start('c', { peers: [], join: at('b'), transport: onPort(cluster, addressOf('z')) });
    await untilMembers(cluster, 'c', 'a,b,c');
  });

  it('stays in the cluster that it has joined, and warns, if another runs at an address', async () => {
    await using cluster = await grown('bc');
    await using other = await cluster.start('z', { peers: [addressOf('z')] });
    const { index } = cluster.node('a').configuration();
    await cluster.node('c').stop();
    const again = await cluster.start('c', { join: at('z') });
    expect((await again.apply({ add: 1 })).value).toBe(101);
    expect([again.configuration().index, membersOn(other)]).toEqual([index, 'z']);
    await until(() => again.clusterInfo().warnings !== undefined);
    expect(again.clusterInfo().warnings).toMatchObject([{ kind: 'otherCluster', peer: 'z', level: 'degraded' }]);
  });

  it('never bootstraps a cluster, even if peers lists only itself, and says what it waits for', async () => {
    await using cluster = new TestCluster([], { stabilizationTimeMs: 100 });
    const lines = [];
    const b = await cluster.start('b', { peers: [addressOf('b')], join: at('a'), logger: recordingLogger(lines) });
    const x = await cluster.start('x', { join: at('a'), clusterId: 'other' });
    const y = await cluster.start('y', { join: at('b') });
    await after(2_000);
    expect(b.why()).toContain(`b is waiting to join a cluster: ${at('a')} is unreachable`);
    expect(b.why()).toContain('that this is not its admin port');
    expect(lines.filter(({ message }) => message.includes('is unreachable'))).toMatchObject([{ level: 'warn' }]);
    expect(y.why()).toContain('is b, which belongs to no cluster yet');
    const a = await cluster.start('a', { peers: [addressOf('a')] });
    await untilMembers(cluster, 'a', 'a,b,y');
    expect(x.why()).toContain(`${at('a')} has another clusterId`);
    expect(membersOn(a)).toBe('a,b,y');
  });

  it('joins only one of two clusters that it is given', async () => {
    await using cluster = new TestCluster([], { stabilizationTimeMs: 100 });
    const [a, z] = await Promise.all([...'az'].map((id) => cluster.start(id, { peers: [addressOf(id)] })));
    await Promise.all([a.barrier(), z.barrier()]);
    await cluster.start('b', { join: [at('a'), at('z')] });
    await after(3_000);
    expect([membersOn(a), membersOn(z)]).toEqual(['a,b', 'z']);
  });

  it('takes the place of a member that was removed, or replaced, after it lost its disk', async () => {
    await using cluster = await grown('bc');
    for (const free of [
      (a) => a.removeNode('c'),
      (a) => a.replaceNode(...placeOf('c'), { timeoutMs: 100 }).catch(() => {}),
    ]) {
      await cluster.node('c').stop({ graceful: false });
      cluster.storages.delete('c');
      await after(300);
      await free(cluster.node('a'));
      await cluster.start('c', { join: at('b') });
      await untilMembers(cluster, 'a', 'a,b,c');
      expect((await cluster.node('c').read('total')).value).toBe(100);
    }
  });

  it('stops, if it has lost the disk of a voter that nobody has replaced', async () => {
    await using cluster = await grown('bc');
    await cluster.node('c').stop({ graceful: false });
    cluster.storages.delete('c');
    const wiped = await cluster.start('c', { join: at('a') });
    await expect(wiped.closed).rejects.toMatchObject({ code: 'RAFT_IDENTITY_CONFLICT' });
  });

  it('is told the steps for a member of 0.13.0, and does not ask it', async () => {
    await using cluster = await grown('');
    const inner = memoryTransport({ network: cluster.network, port: addressOf('b').port });
    const withoutRelease = (message) =>
      message.type === 'callResponse' ? { ...message, body: message.body.replace(/"release":\d+,/, '') } : message;
    const start = (context) =>
      inner.start({ ...context, onMessage: (from, message) => context.onMessage(from, withoutRelease(message)) });
    const b = await cluster.start('b', { join: at('a'), transport: { ...inner, start } });
    await after(1_000);
    expect(b.why()).toMatch(/a runs a release before 0\.14\.0.*Back up, stop all members and clients/);
    expect(cluster.node('a').clusterInfo().nodes).toHaveLength(1);
  });
});

describe('the leader refuses a join', () => {
  it('while a voter is down, also right after an election, and grants it once that voter is removed', async () => {
    await using cluster = await grown('bcd');
    await cluster.node('d').stop({ graceful: false });
    await after(300);
    const e = await cluster.start('e', { join: at('b') });
    for (const target of 'bcabca') {
      await cluster.node('a').transferLeadership(target);
      await after(130);
    }
    expect(membersOn(cluster.node('a'))).toBe('a,b,c,d');
    expect(e.why()).toContain("voter 'd' does not respond: start it, or run removeNode('d')");
    await cluster.node('a').removeNode('d');
    await untilMembers(cluster, 'a', 'a,b,c,e');
  });

  it("at a member's address", async () => {
    await using cluster = await grown('bc');
    await cluster.node('c').stop({ graceful: false });
    const typo = await cluster.start('cc', { join: at('a') });
    await until(() => typo.why().includes(`member 'c' has the address ${at('c')}`));
    expect(membersOn(cluster.node('a'))).toBe('a,b,c');
  });

  it.each([
    ['10.0.0.1', '127.0.0.1', "'b' gives the loopback address 127.0.0.1:2"],
    ['node-a', '::1', "'b' gives the loopback address [::1]:2"],
    ['127.0.0.1', '10.0.0.2', "member 'a' has the loopback address 127.0.0.1:1"],
  ])('between %s and %s, of which only one is on loopback', async (first, second, why) => {
    await using cluster = new TestCluster([]);
    const peers = [{ id: 'a', address: first, port: 1 }];
    const a = await cluster.start('a', { peers, transport: onPort(cluster, { address: first, port: 1 }) });
    const b = await cluster.start('b', {
      join: `${first}:1`,
      transport: onPort(cluster, { address: second, port: 2 }),
    });
    await until(() => b.why().includes(why));
    expect(membersOn(a)).toBe('a');
  });
});

it("a node that joins under a running member's id changes nothing, and says what to check", async () => {
  await using cluster = await grown('bc');
  await using twins = new TestCluster([]);
  const twin = await twins.start('c', { join: at('a'), transport: onPort(cluster, addressOf('z')) });
  await after(3_000);
  expect(twin.why()).toContain("if 'c' is a member at another address, correct the id");
  expect((await cluster.node('c').apply({ add: 1 })).value).toBe(101);
  expect(cluster.node('a').configuration().configuration.members).toMatchObject([...'abc'].map(addressOf));
});

it.each([
  ...['', 'a', 'a:0', 'a:70000', '::1:7000', 'http://a:1', '0.0.0.0:7000', 'a=h:1', 'a:1,b:2', 7000, [{}]].map(
    (join) => [{ join }, 'join must have the HOST:PORT of a member'],
  ),
  [{ join: 'a:1', discovery: memoryDiscovery({ registry: new MemoryRegistry() }) }, 'cannot be used with discovery'],
  [{ join: 'a:1', transport: {} }, 'needs a transport that has the method identify'],
])('the options %j are refused', (options, message) => {
  expect(() => new TestCluster([]).make('b', options)).toThrow(message);
});
