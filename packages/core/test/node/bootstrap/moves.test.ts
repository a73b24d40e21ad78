import { describe, expect, it } from 'vitest';
import { MemoryRegistry, memoryDiscovery } from '../../../src/index.js';
import { after, until } from '../support/clock.js';
import { at, type Host, peersAt, Sites } from '../support/sites.js';

const variant = { tags: ['variant'] };
const peersWith = (moved: string) => [...'abc'].map((id) => at(moved.includes(id) ? 'new' : 'live', id));
const joinOf = (peers) => peers.map(({ address, port }) => `${address}:${port}`);
const storedBy = ({ node }: Host) => node.configuration().configuration.members.map(({ address }) => address);

/** Every member writes, and has stored where all are. */
async function expectSettled(sites: Sites): Promise<void> {
  await sites.expectUnharmed();
  const hosts = Object.values(sites.members);
  const addresses = hosts.map(({ id, site }) => at(site, id).address).join();
  await until(() => hosts.every((host) => storedBy(host).join() === addresses), { withinMs: 15_000 });
}

describe.each([
  ['peers', (peers) => ({ peers })],
  ['join', (peers) => ({ peers: [], join: joinOf(peers) })],
])('with the new addresses in %s, no command is needed', (_, listing) => {
  it.each(['b', 'ab', 'abc'])('if %s move, and all restart', async (moved) => {
    await using sites = await Sites.form();
    await sites.stop(...Object.values(sites.members));
    for (const id of 'abc') await sites.restart(id, listing(peersWith(moved)), moved.includes(id) ? 'new' : 'live');
    await expectSettled(sites);
  });

  it.each([0, 1_700, 4_100])('if all move, start %i ms apart, and the old addresses time out', async (gapMs) => {
    await using sites = await Sites.form();
    await sites.stop(...Object.values(sites.members));
    sites.network.isCut = (_, to) => to.endsWith('live');
    for (const id of 'abc') await after(gapMs).then(() => sites.restart(id, listing(peersAt('new')), 'new'));
    await expectSettled(sites);
  });

  it('if all swap their addresses', async () => {
    await using sites = await Sites.form();
    await sites.stop(...Object.values(sites.members));
    const peers = [...'bca'].map((other, i) => ({ ...at('live', other), id: 'abc'[i]! }));
    for (const { id, address } of peers) await sites.restart(id, { ...listing(peers), address });
    await sites.expectUnharmed();
    await until(() => storedBy(sites.members.a!).join() === 'b.live,c.live,a.live', { withinMs: 15_000 });
  });

  it('if the only member moves', async () => {
    await using sites = await Sites.form('a');
    await sites.restart('a', listing([at('new', 'a')]), 'new');
    await expectSettled(sites);
  });
});

it.each([
  ['corrected peers', { peers: peersWith('b') }],
  ['no peers', { peers: [] }],
  ['only itself in peers', { peers: [at('new', 'b')] }],
  ['wrong addresses in peers', { peers: peersAt('new') }],
  ['join', { peers: [], join: joinOf(peersWith('b')) }],
])('a member that moves with %s waits for the one command that both sides name', async (_, settings) => {
  await using sites = await Sites.form();
  const { node } = await sites.restart('b', settings, 'new');
  expect(await sites.write(sites.members.b!, 20_000)).toBe(false);
  expect(node.why()).toContain("If b has moved, run updateNode('b', 'b.new', 7000) on another member");
  for (let i = 0; i < 12; i++) {
    for (const id of 'ac') expect(sites.members[id]!.node.why()).toContain("run updateNode('b', 'b.new', 7000).");
    await after(370);
  }
  await sites.members.c!.node.updateNode('b', 'b.new', 7000);
  await expectSettled(sites);
  await after(2_000);
  for (const { node } of Object.values(sites.members)) expect(node.why()).not.toContain('Warning');
});

it('a moved member whose settings have its old address says so', async () => {
  await using sites = await Sites.form();
  const { node } = await sites.restart('b', {}, 'new');
  await after(5_000);
  expect(node.why()).toContain('If b is not at b.live:7000, correct its settings');
});

it('a member whose settings have lost its address names the address that the cluster has', async () => {
  await using sites = await Sites.form();
  const { node } = await sites.restart('b', { peers: [], join: joinOf(peersAt('live')) }, 'new');
  await after(5_000);
  expect(node.why()).toContain('If b should still be at b.live:7000, put that address into its settings');
});

it('a member that is only down, or has other data, is not said to have moved', async () => {
  await using sites = await Sites.form();
  await sites.stop(sites.members.b!);
  await after(5_000);
  expect(sites.members.a!.node.why()).not.toContain('updateNode');
  await sites.start('new', 'b', { peers: peersWith('b') });
  await after(5_000);
  expect(sites.members.a!.node.why()).not.toContain('updateNode');
});

it('the command has no address for a member that does not know its own', async () => {
  await using sites = await Sites.form();
  await sites.restart('b', { peers: [], advertised: '127.0.0.1' }, 'new');
  await after(5_000);
  for (const id of 'ab') expect(sites.members[id]!.node.why()).toContain("If b has moved, run updateNode('b')");
});

it('without a quorum for the command, both sides name the setting', async () => {
  await using sites = await Sites.form('ab');
  const { node } = await sites.restart('b', { peers: [] }, 'new');
  await after(10_000);
  expect(node.why()).toContain('if the others have no leader, restart a with b.new:7000 in join or peers');
  expect(sites.members.a!.node.why()).toMatch(/runs as b at b.new:7000.*restart a with its new address in peers/);
  await sites.restart('a', { peers: [at('live', 'a'), at('new', 'b')] });
  await expectSettled(sites);
});

it('members without peers move one after the other, each as soon as the one before serves', async () => {
  await using sites = await Sites.form();
  for (const [id, other] of ['ab', 'bc', 'ca', 'ab', 'bc']) {
    const moved = await sites.restart(id, { peers: [] }, `${sites.members[id]!.site}-next`);
    await sites.untilAllWrite([sites.members[other]!]);
    await sites.members[other]!.node.updateNode(id, at(moved.site, id).address);
    await sites.untilAllWrite([moved]);
  }
  await expectSettled(sites);
});

it('members that have moved together store their addresses without waiting for the regular probes', async () => {
  await using sites = await Sites.form();
  await Promise.all([...'abc'].map((id) => sites.restart(id, { peers: peersAt('new') }, 'new')));
  await sites.untilAllWrite();
  await after(2_000);
  expect(storedBy(sites.members.a!)).toEqual(['a.new', 'b.new', 'c.new']);
});

it('a probe gives a member of 0.14.0 no address to follow, until that member has answered', async () => {
  await using sites = await Sites.form();
  const stated = new Set<string>();
  sites.network.onSend = (from, _, message) => {
    if (from === 'b.new' && 'method' in message && message.method === 'identify') {
      stated.add(JSON.parse(message.body).address);
    }
  };
  await sites.restart('b', { peers: peersWith('b') }, 'new');
  await after(10_000);
  expect([...stated]).toEqual(['']);
  await sites.members.a!.node.updateNode('b', 'b.new');
  await after(15_000);
  expect([...stated]).toEqual(['', 'b.new']);
});

it('a member that has missed the move of its leader finds it where another member follows it', async () => {
  await using sites = await Sites.form();
  await sites.stop(sites.members.c!);
  await sites.restart('b', { peers: peersWith('a') });
  await sites.untilAllWrite([await sites.restart('a', { peers: peersWith('a') }, 'new')]);
  await sites.members.a!.node.transferLeadership('a');
  await sites.restart('c');
  await expectSettled(sites);
  expect(sites.members.a!.node.isLeader).toBe(true);
});

it.each([
  ['all initial members', 'abc'],
  ['only itself, with join', 'a'],
])('members without peers restart, move and are replaced, and one that lists %s notes nothing', async (_, ids) => {
  await using sites = await Sites.form(ids);
  const { node } = ids === 'a' ? await sites.restart('a', { join: 'a.live:7000' }) : sites.members.a!;
  await node.barrier();
  for (const id of 'de') {
    await sites.start('live', id, {});
    await node.addNode(id, `${id}.live`, 7000);
  }
  await sites.untilAllWrite([await sites.restart('d')]);
  await sites.restart('e', {}, 'new');
  await node.updateNode('e', 'e.new');
  await sites.untilAllWrite();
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

it.each(['b', 'abc'])('%s return at new addresses in the registry', async (moved) => {
  await using sites = await Sites.form('abc', { registry: new MemoryRegistry(), bootstrapExpect: 3 });
  await Promise.all([...moved].map((id) => sites.restart(id, {}, 'new')));
  await expectSettled(sites);
});

it('while the registry is down, a member returns at a new address with the command', async () => {
  await using sites = await Sites.form('abc', { registry: new MemoryRegistry(), bootstrapExpect: 3 });
  const fail = () => Promise.reject(new Error('the registry is down'));
  const discovery = { ...memoryDiscovery({ registry: new MemoryRegistry() }), getNodes: fail, register: fail };
  await sites.restart('b', { discovery }, 'new');
  expect(await sites.write(sites.members.b!, 10_000)).toBe(false);
  await sites.members.a!.node.updateNode('b', 'b.new');
  await expectSettled(sites);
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

it('a member that has missed every move names the setting that brings it back, and so does the leader', async () => {
  await using sites = await Sites.form();
  await sites.start('live', 'd', { peers: [] });
  await sites.members.a!.node.addNode('d', 'd.live', 7000, { learner: true });
  await after(3_000);
  await Promise.all([...'abc'].map((id) => sites.restart(id, { peers: peersAt('new') }, 'new')));
  await after(15_000);
  const leader = Object.values(sites.members).find(({ node }) => node.isLeader)!;
  expect(leader.node.why()).toContain(
    `d missed a move of ${leader.id}, restart d with ${leader.id}.new:7000 in join or peers`,
  );
  expect(sites.members.d!.node.why()).toMatch(
    /runs as a at a.new:7000.*restart d with its new address in join or peers/,
  );
  await sites.restart('d', { join: joinOf([...peersAt('new'), at('live', 'd')]) });
  await expectSettled(sites);
});

it('a member that has missed a removal and a move returns with the current addresses in join', async () => {
  await using sites = await Sites.form('abcd');
  await sites.stop(sites.members.c!);
  await sites.members.a!.node.removeNode('d');
  await sites.stop(...Object.values(sites.members));
  delete sites.members.d;
  const settings = { peers: [], join: joinOf(peersWith('ab')) };
  await sites.untilAllWrite(await Promise.all([...'ab'].map((id) => sites.restart(id, settings, 'new'))));
  await sites.restart('c', settings);
  await expectSettled(sites);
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
  const moved = await sites.copy('b', { peers: peersWith('b') }, 'new');
  await sites.members.a!.node.updateNode('b', 'b.new');
  await sites.untilAllWrite([moved]);
  sites.network.isCut = () => false;
  await expect(old.node.read(null, { timeoutMs: 5_000 })).rejects.toThrow();
  await sites.expectUnharmed();
});

it('a replacement that has run beside its member needs the same command', async () => {
  await using sites = await Sites.form();
  const old = sites.members.b!;
  await sites.copy('b', { peers: peersWith('b') }, 'new');
  await after(3_000);
  await sites.stop(old);
  await sites.members.a!.node.updateNode('b', 'b.new');
  await expectSettled(sites);
});
