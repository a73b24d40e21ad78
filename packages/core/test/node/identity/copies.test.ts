import { describe, expect, it } from 'vitest';
import { MemoryRegistry, memoryStorage, RaftNode } from '../../../src/index.js';
import { after, clock, until } from '../support/clock.js';
import { copyOf } from '../support/copy.js';
import { at, type Host, peersAt, type Settings, Sites } from '../support/sites.js';

const variant = { tags: ['variant'] };
const linesWith = ({ lines }: Host, text: string) => lines.filter(({ message }) => message.includes(text));

/** Stops and starts one member after the other, with hardly a pause between them. */
async function deploy(sites: Sites, copies: readonly Host[]): Promise<void> {
  for (const id of 'cba') {
    await sites.stop(sites.members[id]!);
    await Promise.all([after(5_000), ...copies.map((copy) => sites.write(copy, 5_000))]);
    await sites.untilAllWrite([await sites.restart(id)]);
  }
}

const settingsOfCopies: Record<string, (id: string, ids: string) => Settings> = {
  'the same configuration': (id) => ({ peers: peersAt('live'), advertised: at('live', id).address }),
  "the original's peers, but its own address": (id) => ({
    peers: [...peersAt('live', 'abc'.replace(id, '')), at('copy', id)],
  }),
  'its own peers': () => ({ peers: peersAt('copy') }),
  'only the copies in peers': (_, ids) => ({ peers: peersAt('copy', ids) }),
  'no peers': () => ({ peers: [] }),
  'its own join list': () => ({ join: peersAt('copy').map(({ address }) => `${address}:7000`) }),
};

describe('the original is not harmed, also while it is deployed', () => {
  for (const [name, settingsOf] of Object.entries(settingsOfCopies)) {
    for (const ids of ['a', 'ab', 'abc']) {
      it(`by copies of ${ids} with ${name}`, ids === 'ab' ? {} : variant, async () => {
        await using sites = await Sites.form();
        const copies = await Promise.all([...ids].map((id) => sites.copy(id, settingsOf(id, ids))));
        await after(4_000);
        await deploy(sites, copies);
        await sites.stop(...copies);
        await sites.expectUnharmed();
      });
    }
  }

  it('by copies with their own registry', async () => {
    await using sites = await Sites.form('abc', { registry: new MemoryRegistry(), bootstrapExpect: 3 });
    const registry = new MemoryRegistry();
    const copies = await Promise.all([...'ab'].map((id) => sites.copy(id, { registry, bootstrapExpect: 3 })));
    await sites.untilAllWrite(copies);
    await deploy(sites, copies);
    await sites.expectUnharmed();
  });
});

it.each(Object.entries(settingsOfCopies))(
  'a clone of a stopped member, with %s, never takes its place',
  async (_, settingsOf) => {
    await using sites = await Sites.form();
    const storage = await copyOf(sites.members.c!.storage);
    await sites.stop(sites.members.c!);
    const clone = await sites.start('copy', 'c', { ...settingsOf('c', 'c'), storage });
    expect(await sites.write(clone, 15_000)).toBe(false);
    await Promise.all([sites.restart('a'), sites.restart('b')]);
    expect(await sites.write(clone, 15_000)).toBe(false);
    await sites.restart('c');
    await sites.expectUnharmed();
  },
);

describe('a clone of a stopped member is not followed at an address of join', () => {
  const placesOf = (ids: string) => [...ids].map((id) => `${id}.live:7000`);

  it.each([
    ["on another member's machine", placesOf('abcde'), 'd.live'],
    ["on another member's machine, if the list lacks its original", placesOf('abcd'), 'd.live'],
    ['that no member has', placesOf('abcdef'), 'f.live'],
    ['that is a shared name', ['all.live:7000'], 'e.copy'],
  ])('%s', async (_, join, address) => {
    await using sites = await Sites.form('abcde');
    const storage = await copyOf(sites.members.e!.storage);
    for (const id of 'abc') await sites.untilAllWrite([await sites.restart(id, { peers: [], join })]);
    await sites.stop(sites.members.d!, sites.members.e!);
    const clone = await sites.start('copy', 'e', { peers: [], join, address, storage });
    sites.network.listeners.set('all.live', sites.network.listeners.get(address)!);
    expect(await sites.write(clone, 30_000)).toBe(false);
    await sites.stop(clone);
    await Promise.all([sites.restart('d'), sites.restart('e')]);
    await sites.expectUnharmed();
  });
});

it("a clone in the original's registry is not dialled while its original runs", async () => {
  const settings = { registry: new MemoryRegistry(), bootstrapExpect: 3 };
  await using sites = await Sites.form('abc', settings);
  const clone = await sites.copy('a', settings);
  expect(await sites.write(clone, 20_000)).toBe(false);
  await sites.expectUnharmed();
});

it('a copy of a member that the original has removed, and still has in peers, does not lead it', async () => {
  await using sites = await Sites.form();
  const copies = await Promise.all([...'ac'].map((id) => sites.copy(id, { peers: peersAt('copy') })));
  await sites.untilAllWrite(copies);
  await sites.members.a!.node.removeNode('c');
  await sites.stop(sites.members.c!);
  delete sites.members.c;
  await sites.restart('b');
  const [a, c] = copies.map(({ node }) => node);
  for (const [from, to] of [...Array(5).keys()].flatMap(() => [[c, 'a'] as const, [a, 'c'] as const])) {
    await from!.transferLeadership(to).catch(() => {});
    await after(1_000);
  }
  await sites.write(copies[1]!);
  await after(15_000);
  await sites.expectUnharmed();
});

it('a forgotten copy does not take over during a long reboot', async () => {
  await using sites = await Sites.form();
  const copy = await sites.copy('b', { peers: [] });
  await after(10_000);
  await sites.stop(sites.members.b!);
  expect(await sites.write(copy, 120_000)).toBe(false);
  await sites.restart('b');
  await sites.expectUnharmed();
});

describe("a backup that is restored in the original's registry", () => {
  /** The original is stopped, so that the restored nodes start their cluster. */
  async function restored(ids: string) {
    const registry = new MemoryRegistry();
    const sites = await Sites.form('abc', { registry, bootstrapExpect: 3 });
    const storages = [...ids].map(() => memoryStorage());
    for (const [i, nodeId] of [...ids].entries()) {
      await RaftNode.restore(sites.members.a!.node.backup(), storages[i]!, { nodeId, ...at('copy', nodeId), clock });
    }
    await sites.stop(...Object.values(sites.members));
    await sites.untilAllWrite(
      await Promise.all([...ids].map((id, i) => sites.start('copy', id, { storage: storages[i], registry }))),
    );
    return sites;
  }

  it.each(['a', 'ab', 'abc'])('stops no member (restored as %s)', async (ids) => {
    await using sites = await restored(ids);
    for (const id of 'cab') {
      await sites.restart(id);
      await after(6_000);
    }
    await sites.expectUnharmed();
  });

  it('leaves a former member waiting, which names both explanations', async () => {
    await using sites = await restored('a');
    const { node, lines } = await sites.restart('c');
    for (let i = 0; i < 10; i++) {
      await after(3_300);
      expect(node.why()).toMatch(
        /ignores the process that runs as a at a.copy:7000.*restored or recovered.*a test system.*has replaced this one/,
      );
    }
    expect(lines.map(({ message }) => message).join()).not.toContain('stop a, move its data directory aside');
  });
});

it('a copy sends the original nothing but probes', async () => {
  await using sites = await Sites.form();
  const sent = new Set<string>();
  sites.network.onSend = (from, to, message) => {
    if (from.endsWith('copy') && to.endsWith('live')) sent.add('method' in message ? message.method : message.type);
  };
  const peers = [...peersAt('copy', 'ab'), at('live', 'c')];
  const copies = await Promise.all([...'ab'].map((id) => sites.copy(id, { peers })));
  await sites.untilAllWrite(copies);
  await copies[0]!.node.removeNode('c');
  await after(4_000);
  expect([...sent]).toEqual(['identify']);
});

it('a copy that runs for a moment does not leave its original ignored', async () => {
  await using sites = await Sites.form();
  const copy = await sites.copy('b', { peers: peersAt('copy') });
  await after(200);
  await sites.stop(copy);
  await sites.expectUnharmed();
});

it('a copy does not take over while the whole original restarts', async () => {
  await using sites = await Sites.form();
  await sites.copy('a', { peers: [] });
  await after(2_000);
  await sites.stop(...Object.values(sites.members));
  await Promise.all([sites.restart('b'), sites.restart('c')]);
  await after(10_000);
  await sites.restart('a');
  await sites.expectUnharmed();
});

it.each([
  ['its own peers', peersAt('copy')],
  ['only the copies in peers', peersAt('copy', 'ab')],
])('copies with %s do not take over from originals that are down for minutes', variant, async (_, peers) => {
  await using sites = await Sites.form();
  await sites.stop(sites.members.b!);
  await sites.members.b!.storage.open();
  const copies = await Promise.all([...'ab'].map((id) => sites.copy(id, { peers })));
  await sites.members.b!.storage.close();
  await sites.untilAllWrite(copies);
  await after(90_000);
  await sites.restart('b');
  await sites.expectUnharmed();
});

it.each([
  ['its own peers', peersAt('copy', 'abcd')],
  ['no peers', []],
])('the original does not follow a member that copies have added, with %s', async (_, peers) => {
  await using sites = await Sites.form();
  const copies = await Promise.all([...'ab'].map((id) => sites.copy(id, { peers: peersAt('copy') })));
  await sites.untilAllWrite(copies);
  await after(12_000);
  const d = await sites.start('copy', 'd', { peers });
  await copies[0]!.node.addNode('d', 'd.copy', 7000);
  for (const id of 'dadbd') await d.node.transferLeadership(id).then(() => after(500));
  await sites.untilAllWrite([d]);
  await deploy(sites, [d]);
  await sites.expectUnharmed();
});

it('the original does not follow a member of a test system that is the last to be shut down', async () => {
  await using sites = await Sites.form();
  const copies = await Promise.all([...'ab'].map((id) => sites.copy(id, { peers: peersAt('copy') })));
  await sites.untilAllWrite(copies);
  await after(12_000);
  const d = await sites.start('copy', 'd', { peers: [] });
  await copies[0]!.node.addNode('d', 'd.copy', 7000);
  for (const id of 'dad') await d.node.transferLeadership(id).then(() => after(500));
  await after(10_000);
  const sent = new Set<string>();
  sites.network.onSend = (from, to, { type }) => {
    if (from === 'd.copy' && to.endsWith('live')) sent.add(type);
  };
  await sites.stop(...copies);
  await deploy(sites, [d]);
  expect([...sent].filter((type) => /^(heartbeat|append|vote)/.test(type))).toEqual([]);
  await sites.expectUnharmed();
});

it("a member of a test system does not pass on its copies' requests for admission", async () => {
  await using sites = await Sites.form();
  const copies = await Promise.all([...'ab'].map((id) => sites.copy(id, { peers: peersAt('copy') })));
  await sites.untilAllWrite(copies);
  await after(12_000);
  await sites.start('copy', 'd', { peers: [] });
  await copies[0]!.node.addNode('d', 'd.copy', 7000);
  await sites.stop(...copies);
  await after(15_000);
  await Promise.all(copies.map(({ id, settings }) => sites.start('copy', id, settings)));
  await after(10_000);
  await deploy(sites, []);
  await sites.expectUnharmed();
});

it('a member of a test system that starts while the original has no leader does not lead it', variant, async () => {
  await using sites = await Sites.form();
  const copies = await Promise.all([...'ab'].map((id) => sites.copy(id, { peers: peersAt('copy') })));
  await sites.untilAllWrite(copies);
  await sites.stop(sites.members.a!, sites.members.b!);
  await after(12_000);
  const d = await sites.start('copy', 'd', { peers: [] });
  await copies[0]!.node.addNode('d', 'd.copy', 7000);
  await d.node.transferLeadership('d');
  await sites.untilAllWrite([d]);
  await after(5_000);
  await Promise.all([sites.restart('a'), sites.restart('b')]);
  await sites.expectUnharmed();
});

it(
  'a member of a test system with its own peers does not lead an original that has no leader for minutes',
  variant,
  async () => {
    await using sites = await Sites.form();
    const copies = await Promise.all([...'ab'].map((id) => sites.copy(id, { peers: peersAt('copy') })));
    await sites.untilAllWrite(copies);
    await sites.stop(sites.members.a!, sites.members.b!);
    await after(12_000);
    const d = await sites.start('copy', 'd', { peers: peersAt('copy', 'abcd') });
    await copies[0]!.node.addNode('d', 'd.copy', 7000);
    await d.node.transferLeadership('d');
    await sites.untilAllWrite([d]);
    await after(120_000);
    await Promise.all([sites.restart('a'), sites.restart('b')]);
    await sites.expectUnharmed();
  },
);

it('a member of a test system does not take the place of a member that the original adds under its id', async () => {
  await using sites = await Sites.form();
  const peers = peersAt('copy', 'abd');
  const copies = await Promise.all([...'ab'].map((id) => sites.copy(id, { peers })));
  await sites.untilAllWrite(copies);
  await after(12_000);
  const d = await sites.start('copy', 'd', { peers });
  await copies[0]!.node.addNode('d', 'd.copy', 7000);
  await after(5_000);
  await sites.stop(...copies, d);
  await sites.start('copy', 'd', { peers, storage: d.storage });
  await after(3_000);
  await sites.members.a!.node.transferLeadership('c');
  const added = sites.members.c!.node.addNode('d', 'd.live', 7000);
  await expect(added).rejects.toMatchObject({ code: 'RAFT_INVALID_PEER' });
  await sites.start('live', 'd', { peers: peersAt('live', 'abcd') });
  await sites.members.c!.node.addNode('d', 'd.live', 7000);
  await sites.expectUnharmed();
});

it('a learner does not turn back to a leader that keeps running after its data have moved', async () => {
  await using sites = await Sites.form();
  await sites.start('other', 'd', { peers: [] });
  await sites.members.a!.node.addNode('d', 'd.other', 7000, { learner: true });
  await after(3_000);
  sites.network.isCut = (from, to) => from.endsWith('live') !== to.endsWith('live');
  const peers = [...peersAt('new'), at('other', 'd')];
  await Promise.all([...'abc'].map((id) => sites.copy(id, { peers }, 'new')));
  await sites.untilAllWrite([await sites.restart('d', { peers })], 90_000);
  await after(20_000);
  sites.network.isCut = () => false;
  await after(12_000);
  for (const id of 'abc') {
    await sites.stop(sites.members[id]!);
    await after(12_000);
    await sites.restart(id);
    await after(4_000);
  }
  await sites.expectUnharmed();
});

it('a member that was down when a copy started does not turn to it while the original restarts', variant, async () => {
  await using sites = await Sites.form();
  await sites.stop(sites.members.b!);
  await sites.copy('a', { peers: [] });
  await after(20_000);
  await sites.stop(sites.members.a!);
  await sites.restart('b');
  await after(8_000);
  await sites.restart('a');
  await sites.expectUnharmed();
});

it('a member moves while a copy of it waits', async () => {
  await using sites = await Sites.form();
  await sites.copy('a', { peers: [] });
  await after(5_000);
  await sites.restart('a', { peers: [at('new', 'a'), ...peersAt('live', 'bc')] }, 'new');
  await sites.untilAllWrite([sites.members.b!]);
  await sites.members.b!.node.updateNode('a', 'a.new');
  await sites.expectUnharmed();
});

it('a copy is not recorded by the empty replacement of a member', async () => {
  await using sites = await Sites.form();
  await sites.copy('b', { peers: [] });
  await after(1_000);
  await sites.stop(sites.members.c!);
  await sites.start('live', 'c', { peers: [] });
  const asked: string[] = [];
  sites.network.onSend = (from, _, message) => {
    if (from === 'b.copy' && 'method' in message) asked.push(message.method);
  };
  sites.network.isCut = (from, to) => from.endsWith('live') && to === 'c.live';
  await after(4_000);
  expect(new Set(asked)).toEqual(new Set(['identify']));
});

describe('both sides say what is happening', () => {
  it('the copy names the members that do not answer, and advises no recovery', async () => {
    await using sites = await Sites.form();
    const copy = await sites.copy('b', { peers: [] });
    await after(4_000);
    for (let i = 0; i < 20; i++) {
      expect(copy.node.why()).toMatch(/^b can connect to a \(a.live:7000\) and c \(c.live:7000\), but gets no answer/);
      await after(330);
    }
    expect(copy.node.why()).toMatch(
      /another process may run on these data.*If these data are a copy, stop this process/,
    );
    expect(copy.node.why()).not.toContain('recoverCluster');
    expect(linesWith(copy, 'gets no answer')).toMatchObject([{ level: 'warn' }]);
  });

  it('copies with a leader of their own warn of the member that does not answer', async () => {
    await using sites = await Sites.form();
    const copies = await Promise.all([...'ab'].map((id) => sites.copy(id, { peers: peersAt('copy') })));
    await sites.untilAllWrite(copies);
    await after(4_000);
    expect(copies[0]!.node.why()).toMatch(/Warning: a can connect to c \(c.live:7000\), but gets no answer/);
  });

  it('the original logs the second process with its address, once a minute', async () => {
    await using sites = await Sites.form();
    await sites.copy('b', { peers: [] });
    await after(30_000);
    expect(linesWith(sites.members.a!, 'two processes use the id')).toMatchObject([
      { level: 'warn', fields: { peer: 'b', address: 'b.live:7000', otherAddress: 'b.copy:7000' } },
    ]);
  });

  it('restarts, and members that are down, give no such message', async () => {
    await using sites = await Sites.form();
    const { a, b, c } = sites.members;
    await sites.untilAllWrite([await sites.restart('b')]);
    await after(3_000);
    await sites.stop(a!, c!);
    const alone = await sites.restart('b');
    await after(5_000);
    expect(alone.node.why()).toContain('bring back a (a.live:7000) or c (c.live:7000)');
    expect(alone.node.why()).toContain('leave out a survivor that may have followed a copy');
    expect([a!, b!, c!, alone].flatMap((host) => linesWith(host, 'process'))).toEqual([]);
  });

  it('a member that is ignored for a later boot says so, and is not told to give up its data', async () => {
    await using sites = await Sites.form();
    const original = sites.members.b!;
    // A copy at the member's own address gets the answers.
    const listener = sites.network.listeners.get('b.live')!;
    const copy = await sites.start('live', 'b', { peers: peersAt('live'), storage: await copyOf(original.storage) });
    await after(200);
    await sites.stop(copy);
    sites.network.listeners.set('b.live', listener);
    await until(() => original.node.why().includes('is ignored by'), { withinMs: 15_000 });
    expect(original.node.why()).toMatch(/another process has started as b .* keep the data of both/);
    expect(original.node.why()).not.toContain('disk');
    expect(linesWith(original, 'is ignored by')).toMatchObject([{ level: 'error' }]);

    sites.members.b = original;
    const { node } = await sites.restart('b');
    await until(() => node.state === 'failed');
    expect(node.why()).toMatch(
      /may be the good ones: stop the copy, keep all data.*#a-copy-of-a-member-has-run instead/,
    );
  });
});

it.each([
  ['is 190 ms away', { nearMs: 2, farMs: 190, isRelayed: false }],
  ['is reached only through a member that is 190 ms away', { nearMs: 190, farMs: 20, isRelayed: true }],
])(
  'an old copy at its own address is stopped by the only witness, which %s',
  async (_, { nearMs, farMs, isRelayed }) => {
    await using sites = await Sites.form();
    const old = await copyOf(sites.members.b!.storage);
    // Only c learns of the later boot.
    await sites.stop(sites.members.a!);
    await sites.untilAllWrite([await sites.restart('b')]);
    await sites.stop(sites.members.b!);
    await sites.restart('a');
    await after(200);
    sites.network.delayMs = (from, to) => ([from, to].includes('c.live') ? farMs : nearMs) / 2;
    sites.network.isCut = (from, to) => ![from, to].includes(isRelayed ? 'a.live' : 'b.live');
    const { node, lines } = await sites.restart('b', { storage: old });
    await after(2_000);
    expect(node.why()).toContain('c has seen a newer boot');
    expect(lines.map(({ message }) => message)).not.toContain('admitted by the other members');
  },
);

describe('an old copy is stopped by a witness that has missed the addition of the relay', () => {
  /** Five members, of which c knows only three. Returns an old copy of b, whose later boot only a and c know. */
  async function withLaggingWitness(sites: Sites) {
    sites.network.drops = (_, to, message) => to === 'c.live' && 'blocks' in message && message.blocks.length > 0;
    for (const id of 'de') {
      await sites.start('live', id, { peers: [] });
      await sites.members.a!.node.addNode(id, `${id}.live`, 7000);
    }
    await after(3_000);
    const old = await copyOf(sites.members.b!.storage);
    await sites.stop(sites.members.d!, sites.members.e!);
    await sites.restart('b');
    await after(1_500);
    return old;
  }

  it('and does not know its own leader', async () => {
    await using sites = await Sites.form();
    const old = await withLaggingWitness(sites);
    await sites.stop(sites.members.a!, sites.members.b!);
    const added = await Promise.all([sites.restart('d'), sites.restart('e')]);
    await until(() => added.some(({ node }) => node.isLeader));
    await after(12_000);
    const relay = added.find(({ node }) => !node.isLeader)!;
    sites.network.isCut = (from, to) => [from, to].includes('b.live') && ![from, to].includes(`${relay.id}.live`);
    const { node } = await sites.restart('b', { storage: old });
    await after(3_000);
    expect(node.why()).toContain('c has seen a newer boot');
  });

  it('and follows a leader that the relay cannot reach', async () => {
    await using sites = await Sites.form();
    const old = await withLaggingWitness(sites);
    await sites.restart('e');
    await until(() => sites.members.e!.node.leader === 'a');
    const isBetween = (one: string, other: string, ends: string[]) =>
      ends.includes(`${one}.live`) && ends.includes(`${other}.live`);
    await sites.stop(sites.members.b!);
    sites.network.isCut = (...ends) =>
      isBetween('a', 'd', ends) || (ends.includes('b.live') && !isBetween('b', 'd', ends));
    await sites.restart('d');
    await after(2_000);
    expect(sites.members.c!.node.leader).toBe('a');
    const { node } = await sites.restart('b', { storage: old });
    await after(2_000);
    expect(node.why()).toContain('c has seen a newer boot');
  });
});
