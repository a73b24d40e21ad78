import { expect, it } from 'vitest';
import { MemoryRegistry, memoryDiscovery } from '../../../src/index.js';
import { after, until } from '../support/clock.js';
import { at, peersAt, Sites } from '../support/sites.js';

const variant = { tags: ['variant'] };
const peersWith = (moved: string) => [...'abc'].map((id) => at(moved.includes(id) ? 'new' : 'live', id));

it.each(['b', 'ab', 'abc'])('%s move, and all restart with corrected peers', async (moved) => {
  await using sites = await Sites.form();
  await sites.stop(...Object.values(sites.members));
  for (const id of 'abc') await sites.restart(id, { peers: peersWith(moved) }, moved.includes(id) ? 'new' : 'live');
  await sites.expectUnharmed();
});

it.each([
  ['corrected peers', peersWith('b')],
  ['no peers', []],
  ['only itself in peers', [at('new', 'b')]],
  ['peers that leave out the leader', [at('new', 'b'), at('live', 'c')]],
  ['a wrong address for the leader in peers', peersWith('ab')],
])('a member moves with %s, and the others are not restarted', async (_, peers) => {
  await using sites = await Sites.form();
  await sites.restart('b', { peers }, 'new');
  await sites.expectUnharmed();
});

/** Long ago, d has replaced c, and `peers` still names the initial members. */
async function withLaterMember() {
  const sites = await Sites.form();
  await sites.start('live', 'd', { peers: [] });
  await sites.members.a!.node.addNode('d', 'd.live', 7000);
  await sites.members.a!.node.removeNode('c');
  await sites.stop(sites.members.c!);
  delete sites.members.c;
  await after(20_000);
  return sites;
}

it('a moved member is found by a later member that its peers leave out, while the third is down', async () => {
  await using sites = await withLaterMember();
  await sites.stop(sites.members.a!);
  await sites.untilAllWrite([await sites.restart('b', { peers: peersWith('b') }, 'new'), sites.members.d!]);
});

it('so it is if the later member was down until the new address had been stored', async () => {
  await using sites = await withLaterMember();
  await sites.stop(sites.members.d!);
  const b = await sites.restart('b', { peers: peersWith('b') }, 'new');
  await until(() => b.node.configuration().configuration.members.some(({ address }) => address === 'b.new'));
  await sites.stop(sites.members.a!);
  await sites.untilAllWrite([await sites.restart('d'), b]);
});

it('members without peers move one after the other, each as soon as the one before serves', async () => {
  await using sites = await Sites.form();
  for (const id of 'abcab') {
    const site = `${sites.members[id]!.site}-next`;
    await sites.untilAllWrite([await sites.restart(id, { peers: [] }, site)]);
    await after(100);
  }
  await sites.expectUnharmed();
});

it('a member finds its moved leader where another member follows it', async () => {
  await using sites = await Sites.form();
  await sites.stop(sites.members.c!);
  await sites.restart('a', { peers: peersWith('ac') }, 'new');
  await sites.untilAllWrite([sites.members.a!]);
  await sites.members.a!.node.transferLeadership('a');
  // Only probes could tell c the address.
  sites.network.drops = (from, to, message) =>
    from === 'a.new' && to === 'c.live' && 'body' in message && message.body.includes('"address":"a.new"');
  await sites.restart('c');
  await sites.expectUnharmed();
  expect(sites.members.a!.node.isLeader).toBe(true);
});

it.each([
  ['all initial members', 'abc'],
  ['only itself', 'a'],
])('members without peers restart, move and are replaced, and one that lists %s notes nothing', async (_, ids) => {
  await using sites = await Sites.form(ids);
  const { node } = sites.members.a!;
  for (const id of 'de') {
    await sites.start('live', id, {});
    await node.addNode(id, `${id}.live`, 7000);
  }
  await sites.untilAllWrite([await sites.restart('d'), await sites.restart('e', {}, 'new')]);
  await sites.stop(sites.members.d!);
  await after(3_000);
  await Promise.all([node.replaceNode('d', 'd.new'), sites.start('new', 'd', {})]);
  await after(15_000);
  await sites.expectUnharmed();
  for (const { node, lines } of Object.values(sites.members)) {
    expect(node.clusterInfo().warnings ?? []).toEqual([]);
    expect([node.why(), ...lines.map(({ message }) => message)].join()).not.toMatch(/\bin peers|correct peers/);
  }
});

it('a moved member whose peers are all wrong names the entries', async () => {
  await using sites = await Sites.form();
  const { node } = await sites.restart('b', { peers: peersAt('new') }, 'new');
  await after(5_000);
  expect(node.why()).toContain('where peers lists a at a.new:7000 and peers lists c at c.new:7000');
});

it.each(['b', 'abc'])('%s return at new addresses in the registry', async (moved) => {
  await using sites = await Sites.form('abc', { registry: new MemoryRegistry(), bootstrapExpect: 3 });
  await Promise.all([...moved].map((id) => sites.restart(id, {}, 'new')));
  await sites.expectUnharmed();
});

it('a member returns at a new address while the registry is down', async () => {
  await using sites = await Sites.form('abc', { registry: new MemoryRegistry(), bootstrapExpect: 3 });
  const fail = () => Promise.reject(new Error('the registry is down'));
  const discovery = { ...memoryDiscovery({ registry: new MemoryRegistry() }), getNodes: fail, register: fail };
  await sites.restart('b', { discovery }, 'new');
  await sites.expectUnharmed();
});

it('all restart behind NAT, over links of 200 ms', async () => {
  await using sites = await Sites.form();
  sites.network.delayMs = () => 100;
  await Promise.all([...'abc'].map((id) => sites.restart(id, { advertised: `${id}.private` })));
  await sites.expectUnharmed();
});

it('all are moved by updateNode, and restart with the old peers', variant, async () => {
  await using sites = await Sites.form();
  for (const [id, other] of ['ba', 'ca', 'ab']) {
    await sites.stop(sites.members[id]!);
    await sites.untilAllWrite([sites.members[other]!]);
    await sites.members[other]!.node.updateNode(id, `${id}.new`);
    await sites.restart(id, {}, 'new');
    await sites.untilAllWrite();
  }
  await Promise.all([...'abc'].map((id) => sites.restart(id)));
  await sites.expectUnharmed();
});

it.each(['added', 'added while its leader crashes', 'replaced'])(
  'an empty member that no peers name is %s, and replays addresses from before a move',
  async (how) => {
    await using sites = await Sites.form();
    for (let i = 0; i < 30; i++) await sites.members.a!.node.apply('x'.repeat(100_000));
    await Promise.all([...'abc'].map((id) => sites.restart(id, { peers: peersAt('new') }, 'new')));
    await after(20_000);
    await sites.members.a!.node.transferLeadership('a');
    const { node } = sites.members.b!;
    const d = await sites.start('new', 'd', { peers: [] });
    const added = node.addNode('d', 'd.new', 7000);
    if (how === 'added while its leader crashes') {
      added.catch(() => {});
      sites.network.delayMs = () => 20;
      await until(() => d.node.stats().commitIndex > 0);
      await sites.stop(sites.members.a!);
      delete sites.members.a;
    } else {
      await added;
    }
    if (how === 'replaced') {
      await sites.stop(d);
      await after(3_000);
      const replaced = node.replaceNode('d');
      await after(1_000);
      await sites.start('new', 'd', { peers: [] });
      await replaced;
    }
    await sites.expectUnharmed();
  },
);

it('a member whose registry has not responded yet does not say that the registry lacks the others', async () => {
  await using sites = await Sites.form('abc', { registry: new MemoryRegistry(), bootstrapExpect: 3 });
  const getNodes = () => after(30_000).then(() => []);
  const discovery = { ...memoryDiscovery({ registry: new MemoryRegistry() }), getNodes };
  const { node } = await sites.restart('b', { discovery }, 'new');
  await after(4_000);
  expect(node.why()).toContain('gets no answer');
  expect(node.why()).not.toContain('does not list');
});

it('a learner that the moved voters do not list is named by the leader, and returns once they do', async () => {
  await using sites = await Sites.form();
  await sites.start('live', 'd', { peers: [] });
  await sites.members.a!.node.addNode('d', 'd.live', 7000, { learner: true });
  await after(3_000);
  const moveWith = (peers) => Promise.all([...'abc'].map((id) => sites.restart(id, { peers }, 'new')));
  await moveWith(peersAt('new'));
  await after(15_000);
  const leader = Object.values(sites.members).find(({ node }) => node.isLeader)!;
  expect(leader.node.why()).toContain('member d is not listed in peers');
  await moveWith([...peersAt('new'), at('live', 'd')]);
  await sites.expectUnharmed();
});

it('a member is replaced a moment after its promotion', async () => {
  await using sites = await Sites.form();
  const { node } = sites.members.a!;
  const d = await sites.start('live', 'd', { join: 'a.live:7000' });
  await until(() => node.configuration().configuration.voters.includes('d'));
  await after(20);
  await sites.stop(d);
  await Promise.all([node.replaceNode('d'), after(1_500).then(() => sites.start('live', 'd', {}))]);
  await sites.expectUnharmed();
});

it('a member is replaced at a new address, and peers are not corrected', async () => {
  await using sites = await Sites.form();
  await sites.stop(sites.members.b!);
  const replaced = sites.members.a!.node.replaceNode('b', 'b.new');
  await after(1_000);
  await sites.start('new', 'b', { peers: [] });
  await replaced;
  await sites.expectUnharmed();
});

it('a member that has missed the addition of its leader catches up', async () => {
  await using sites = await Sites.form();
  await sites.stop(sites.members.c!);
  const d = await sites.start('live', 'd', { peers: peersAt('live', 'ad') });
  await sites.members.a!.node.addNode('d', 'd.live', 7000);
  await d.node.transferLeadership('d');
  await sites.restart('c');
  await sites.expectUnharmed();
  expect(d.node.isLeader).toBe(true);
});

it('a member without peers moves, and the others restart just before they would have found it', async () => {
  await using sites = await Sites.form();
  const moved = await sites.restart('b', { peers: [] }, 'new');
  await after(1_900);
  await Promise.all([sites.restart('a'), sites.restart('c')]);
  expect(await sites.untilAllWrite([moved], 70_000)).toBeGreaterThan(60_000);
  await sites.expectUnharmed();
});

it('a member moves, and the others restart at once with their old peers', async () => {
  await using sites = await Sites.form();
  await sites.restart('b', { peers: peersWith('b') }, 'new');
  await after(500);
  await Promise.all([sites.restart('a'), sites.restart('c')]);
  await sites.expectUnharmed();
});

it(
  'a member that has missed the addition of its leader catches up, although another cannot reach it',
  variant,
  async () => {
    await using sites = await Sites.form();
    await sites.stop(sites.members.c!);
    const d = await sites.start('live', 'd', { peers: [] });
    await sites.members.a!.node.addNode('d', 'd.live', 7000);
    await d.node.transferLeadership('d');
    sites.network.isCut = (from, to) => ![from, to].includes('d.live') && [from, to].includes('c.live');
    await sites.untilAllWrite([await sites.restart('a'), d]);
    await after(12_000);
    await sites.untilAllWrite([await sites.restart('c')], 70_000);
    await sites.expectUnharmed();
  },
);

it('a member that has missed the addition of its leader catches up, although it cannot register', variant, async () => {
  const registry = new MemoryRegistry();
  await using sites = await Sites.form('abc', { registry, bootstrapExpect: 3 });
  await sites.stop(sites.members.c!);
  const d = await sites.start('live', 'd', { registry, bootstrapExpect: 3 });
  await sites.members.a!.node.addNode('d', 'd.live', 7000);
  await d.node.transferLeadership('d');
  await sites.untilAllWrite([await sites.restart('c', { registry: new MemoryRegistry() })], 70_000);
  await sites.expectUnharmed();
});

it('a member that has long got heartbeats but no entries follows a leader that it does not know', async () => {
  await using sites = await Sites.form();
  const d = await sites.start('live', 'd', { peers: peersAt('live', 'abcd') });
  await after(20_000);
  sites.network.drops = (from, to, { type }) => from === 'a.live' && to === 'c.live' && type === 'appendRequest';
  await sites.members.a!.node.addNode('d', 'd.live', 7000);
  await after(30_000);
  await d.node.transferLeadership('d');
  await sites.untilAllWrite([sites.members.c!], 6_000);
  await sites.expectUnharmed();
});

it('the volume of a member that is cut off moves, and its old process takes no part when it returns', async () => {
  await using sites = await Sites.form();
  const old = sites.members.b!;
  sites.network.isCut = (from, to) => [from, to].includes('b.live');
  await sites.untilAllWrite([await sites.copy('b', { peers: peersWith('b') }, 'new')]);
  sites.network.isCut = () => false;
  await expect(old.node.read(null, { timeoutMs: 5_000 })).rejects.toThrow();
  await sites.expectUnharmed();
});

/** The replacement of b starts while b still runs. Then b stops. */
async function overlap(sites: Sites) {
  const old = sites.members.b!;
  const replacement = await sites.copy('b', { peers: peersWith('b') }, 'new');
  await after(3_000);
  await sites.stop(old);
  return replacement;
}

it('a replacement that has run beside its member waits, and both sides name the step', async () => {
  await using sites = await Sites.form();
  const { node } = await overlap(sites);
  await after(120_000);
  expect(node.why()).toContain("stop its former process, then restart this one, or run updateNode('b')");
  expect(sites.members.a!.node.why()).toMatch(/ignores the process that runs as b at b.new:7000.*restart that process/);
});

it('updateNode ends that wait', async () => {
  await using sites = await Sites.form();
  await overlap(sites);
  await sites.members.a!.node.updateNode('b', 'b.new');
  await sites.expectUnharmed();
});

it.each(['', 'ac'])('a restart of the replacement ends that wait (restarted before: %s)', async (others) => {
  await using sites = await Sites.form();
  await overlap(sites);
  for (const id of others) await sites.restart(id);
  await after(5_000);
  await sites.restart('b');
  await sites.expectUnharmed();
});
