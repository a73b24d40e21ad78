import { describe, expect, it } from 'vitest';
import { seededRandom } from '../../../../../tooling/vitest/random.ts';
import { rounds } from '../../../../../tooling/vitest/rounds.ts';
import { parseBootId } from '../../../src/consensus/state/peer-identity.js';
import { Formation } from '../../../src/node/bootstrap/formation.js';
import { configurationOf } from '../../consensus/harness/logs.js';
import { contextWith } from '../support/context.js';
import { InitialMembers } from '../support/initial-members.js';

const seeds = Array.from({ length: Number(process.env.RAFT_FORMATION_ORDERS ?? rounds(1_500)) }, (_, i) => i + 1);

/** The work grows with the number of seeds, and a slow, busy machine needs about 50 ms for each. */
const timeout = 60_000 + 200 * seeds.length;

describe('the bootstrap of a cluster by three nodes out of four', { timeout }, () => {
  it('happens at most once, and succeeds when all nodes see the same peers', async () => {
    let founded = 0;
    for (const seed of seeds) {
      const initialMembers = new InitialMembers(seededRandom(seed), ['a', 'b', 'c', 'd'], 3);
      await initialMembers.disturb(600);
      founded += initialMembers.clusters.size;
      expect(initialMembers.clusters.size, `seed ${seed}`).toBeLessThan(2);
      await initialMembers.settle();
      expect(initialMembers.clusters.size, `seed ${seed}, in the end`).toBe(1);
    }
    // A run that exercised too little proves nothing.
    expect(founded).toBeGreaterThan(seeds.length / 10);
    expect(founded).toBeLessThan(seeds.length * 0.9);
  });

  it('happens at most once, even if a node loses its disk meanwhile', async () => {
    for (const seed of seeds.filter((seed) => seed % 3 === 0)) {
      const initialMembers = new InitialMembers(seededRandom(seed), ['a', 'b', 'c', 'd'], 3);
      await initialMembers.disturb(300);
      await initialMembers.wipe();
      await initialMembers.disturb(300);
      await initialMembers.settle();
      expect(initialMembers.clusters.size, `seed ${seed}`).toBeLessThan(2);
    }
  });
});

describe('an initial member that loses its disk during the bootstrap', () => {
  async function wipedInTheMiddle(id: string): Promise<InitialMembers> {
    const initialMembers = new InitialMembers(seededRandom(1), ['a', 'b', 'c'], 3);
    await initialMembers.start();
    await initialMembers.settle(() => initialMembers.nodes[1]!.formation.isBound);
    await initialMembers.nodes.find((node) => node.id === id)!.wipe();
    await initialMembers.settle();
    return initialMembers;
  }

  it('still becomes a member of the new cluster, with the incarnation of its new storage', async () => {
    expect([...(await wipedInTheMiddle('c')).clusters]).toEqual(['a0,b0,c1']);
  });

  it("prevents the cluster from forming if it had proposed the bootstrap, until the other nodes' storage is wiped too", async () => {
    const initialMembers = await wipedInTheMiddle('a');
    const others = initialMembers.nodes.slice(1);
    expect(initialMembers.clusters.size).toBe(0);
    expect(others.map(({ formation }) => formation.waitsFor)).toEqual([['a'], ['a']]);
    for (const node of others) await node.wipe();
    await initialMembers.settle();
    expect([...initialMembers.clusters]).toEqual(['a1,b1,c1']);
  });
});

describe('a member without contact with a leader', () => {
  function member() {
    let removals = 0;
    const formation = new Formation(
      contextWith({
        transport: { send: () => {} },
        initialMembers: () => [],
        membersNow: () => [],
        isFormed: () => true,
        onRemoved: () => removals++,
      }),
    );
    formation.askMembership(configurationOf({ voters: ['a', 'b', 'c', 'd', 'e'], learners: ['f'] }));
    /** Whether it considers itself removed, once `from` has reported the members. */
    const isOut = (from: string, peers: readonly string[]): boolean => {
      const message = { type: 'formation', phase: 'status', state: 'formed', proposal: null, peers } as const;
      formation.receive(parseBootId(from, `${from}.1.x`), message);
      return removals > 0;
    };
    return { formation, isOut };
  }
  const without = ['b', 'c', 'd', 'e'];

  it('considers itself removed once a majority of the voters no longer lists it', () => {
    const { isOut } = member();
    expect(['b', 'b', 'c', 'f', 'd'].map((id) => isOut(id, without))).toEqual([false, false, false, false, true]);
  });

  it('forgets a report of its removal when that voter later reports it as a member, or when a leader makes contact', () => {
    const { formation, isOut } = member();
    const said = [isOut('b', without), isOut('c', without), isOut('c', ['a', ...without]), isOut('d', without)];
    formation.onLeaderContact();
    expect([...said, isOut('e', without), isOut('c', without)]).not.toContain(true);
  });
});
