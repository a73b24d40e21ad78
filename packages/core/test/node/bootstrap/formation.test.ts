import { describe, expect, it } from 'vitest';
import { speakerOf } from '../../../src/consensus/state/peer-identity.js';
import { Formation, type FormationParts } from '../../../src/node/bootstrap/formation.js';
import { configurationOf } from '../../consensus/harness/logs.js';
import { seededRandom } from '../../consensus/harness/random.js';
import { Founders } from '../support/founders.js';

/** Many more in `npm run verify -- discovery`. */
const seeds = Array.from({ length: Number(process.env.RAFT_FORMATION_ORDERS ?? 1_500) }, (_, i) => i + 1);

describe('the founding of a cluster by three nodes out of four', () => {
  it('happens once or not at all, and happens when all see the same', async () => {
    let founded = 0;
    for (const seed of seeds) {
      const founders = new Founders(seededRandom(seed), ['a', 'b', 'c', 'd'], 3);
      await founders.disturb(600);
      founded += founders.clusters.size;
      expect(founders.clusters.size, `seed ${seed}`).toBeLessThan(2);
      await founders.settle();
      expect(founders.clusters.size, `seed ${seed}, in the end`).toBe(1);
    }
    // A run that exercised too little proves nothing.
    expect(founded).toBeGreaterThan(seeds.length / 10);
    expect(founded).toBeLessThan(seeds.length * 0.9);
  });

  it('happens once or not at all also when one of them loses its disk meanwhile', async () => {
    for (const seed of seeds.filter((seed) => seed % 3 === 0)) {
      const founders = new Founders(seededRandom(seed), ['a', 'b', 'c', 'd'], 3);
      await founders.disturb(300);
      await founders.wipe();
      await founders.disturb(300);
      await founders.settle();
      expect(founders.clusters.size, `seed ${seed}`).toBeLessThan(2);
    }
  });
});

describe('a founder that loses its disk while the cluster is founded', () => {
  async function wipedInTheMiddle(id: string): Promise<Founders> {
    const founders = new Founders(seededRandom(1), ['a', 'b', 'c'], 3);
    await founders.start();
    await founders.settle(() => founders.nodes[1]!.formation.isBound);
    await founders.nodes.find((node) => node.id === id)!.wipe();
    await founders.settle();
    return founders;
  }

  it('takes part with its new data', async () => {
    expect([...(await wipedInTheMiddle('c')).clusters]).toEqual(['a0,b0,c1']);
  });

  it('is waited for when it was the proposer, until the others are wiped as well', async () => {
    const founders = await wipedInTheMiddle('a');
    const others = founders.nodes.slice(1);
    expect(founders.clusters.size).toBe(0);
    expect(others.map(({ formation }) => formation.waitsFor)).toEqual([['a'], ['a']]);
    for (const node of others) await node.wipe();
    await founders.settle();
    expect([...founders.clusters]).toEqual(['a1,b1,c1']);
  });
});

describe('a member that hears no leader', () => {
  function member() {
    let removals = 0;
    const formation = new Formation({
      nodeId: 'a',
      transport: { send: () => {} },
      founders: () => [],
      membersNow: () => [],
      isFormed: () => true,
      onRemoved: () => removals++,
    } as unknown as FormationParts);
    formation.askMembership(configurationOf({ voters: ['a', 'b', 'c', 'd', 'e'], learners: ['f'] }));
    /** Whether it takes itself for removed, once `from` has told who the members are. */
    const isOut = (from: string, peers: readonly string[]): boolean => {
      const message = { type: 'formation', phase: 'status', state: 'formed', proposal: null, peers } as const;
      formation.receive(speakerOf(from, `${from}.1.x`), message);
      return removals > 0;
    };
    return { formation, isOut };
  }
  const without = ['b', 'c', 'd', 'e'];

  it('is out once a majority of the voters says so', () => {
    const { isOut } = member();
    expect(['b', 'b', 'c', 'f', 'd'].map((id) => isOut(id, without))).toEqual([false, false, false, false, true]);
  });

  it('is not out when one of them has it again, or when a leader was heard meanwhile', () => {
    const { formation, isOut } = member();
    const said = [isOut('b', without), isOut('c', without), isOut('c', ['a', ...without]), isOut('d', without)];
    formation.heardLeader();
    expect([...said, isOut('e', without), isOut('c', without)]).not.toContain(true);
  });
});
