import { expect, it } from 'vitest';
import { rounds } from '../../../../../tooling/vitest/rounds.ts';
import { after, clock } from '../support/clock.js';
import { ofGuide, ofSmallFleet } from '../support/fleet.js';
import { RandomFleet } from '../support/random-fleet.js';

type Step = (fleet: RandomFleet) => Promise<unknown>;

/** Around the stabilization time, a stop meets a promotion. */
const pause: Step = (fleet) => after(fleet.pick([0, 30, 3_000, 9_900, 10_100, 15_000]) * (0.95 + fleet.random() / 10));
const times = (length: number, start: () => Promise<unknown>) => Promise.all(Array.from({ length }, start));

/** New instances become ready and then crash, together or not. No old instance is stopped. */
const badRelease =
  (lives: number): Step =>
  (fleet) => {
    const lifeMs = fleet.pick([2_000, 11_000, 20_000]);
    const spreadMs = fleet.pick([0, 3_000, 40_000]);
    return times(fleet.pick([2, 3, 5]), async () => {
      for (let life = 0; life < lives; life++) {
        const id = await fleet.deploy();
        await after(lifeMs + spreadMs * fleet.random());
        await fleet.lose(id);
      }
    });
  };

/**
 * An instance crashes, and then its successor or another, several times over. No crash comes in the moment between a
 * successor's promotion and the removal of the failed voter, which the guide states as a limit.
 */
async function crashesInARow(fleet: RandomFleet): Promise<void> {
  let victim = fleet.pick(fleet.ready);
  for (let crashes = fleet.pick([2, 3, 4]); crashes > 0; crashes--) {
    await fleet.lose(victim);
    await after(fleet.pick([0, 3_000, 8_000]));
    const successor = await fleet.deploy();
    const lifeMs = fleet.pick([2_000, 6_000, 13_000, 16_000]);
    await after(lifeMs + 2_000 * fleet.random());
    // Before the successor votes, the crash of another instance would be a second failure at the same time.
    victim = lifeMs < 10_000 ? successor : fleet.pick([successor, fleet.pick(fleet.ready)]);
  }
}

const deploys: Record<string, Step> = {
  async oneByOne(fleet) {
    for (const id of [...fleet.live]) {
      await fleet.deploy();
      await pause(fleet);
      await fleet.fillTo(4);
      await fleet.retire([id]);
    }
  },
  async surge(fleet) {
    const old = [...fleet.live].slice(0, 4);
    await times(old.length, () => fleet.deploy());
    await pause(fleet);
    await fleet.fillTo(3 + old.filter((id) => fleet.live.has(id)).length);
    await fleet.retire(old);
  },
  async rollback(fleet) {
    const added = await fleet.fillTo(fleet.live.size + 3);
    await pause(fleet);
    await fleet.retire(added.slice(0, fleet.live.size - 3));
  },
  async scaling(fleet) {
    await fleet.fillTo(fleet.pick([5, 7, 10]));
    await pause(fleet);
    while (fleet.live.size > 3) {
      const shuffled = [...fleet.live].map((id) => [fleet.random(), id]).sort();
      await fleet.retire(shuffled.slice(0, Math.min(fleet.live.size - 3, 4)).map(([, id]) => id));
    }
  },
  badRelease: badRelease(1),
  crashLoop: badRelease(3),
};

const stallMs = (fleet: RandomFleet): number => clock.now() + fleet.pick([2_000, 6_000, 8_000]);

const faults: Record<string, Step> = {
  async none() {},
  /** Only while every voter runs, because a fleet need not survive two faults. */
  async lostInstance(fleet) {
    const { voters, oldVoters } = fleet.configuration;
    const isWhole = [...voters, ...(oldVoters ?? [])].every((id) => fleet.live.has(id) || fleet.stopping.has(id));
    const leader = [...fleet.ready].find((id) => fleet.node(id).isLeader);
    if (isWhole && fleet.ready.size >= 3) await fleet.lose(fleet.pick([leader, fleet.pick(fleet.ready)]));
  },
  async partition(fleet) {
    fleet.network.isolate(fleet.pick(fleet.live));
    await after(fleet.pick([300, 1_500, 4_000]));
    fleet.network.heal();
  },
  async stalledDisks(fleet) {
    fleet.stalledUntil.set('all', stallMs(fleet));
  },
  async stalledNewcomers(fleet) {
    const until = stallMs(fleet);
    for (const id of [...fleet.ready].slice(-3)) fleet.stalledUntil.set(id, until);
  },
};

/** Runs a deploy with one fault, which mostly comes while an instance stops. Adds their names to `steps`. */
async function deployWithFault(fleet: RandomFleet, steps: string[]): Promise<void> {
  const deploy = fleet.pick(Object.keys(deploys));
  // The crashes of a bad release are its fault.
  const fault = fleet.pick(Object.keys(faults).filter((name) => name !== 'lostInstance' || !/bad|crash/.test(deploy)));
  steps.push(`${deploy} with ${fault}`);
  let isOver = false;
  const moment = async () => {
    if (fleet.random() < 0.3 || /bad|crash/.test(deploy)) return after(12_000 * fleet.random());
    while (!isOver && fleet.stopping.size === 0) await after(5);
    await after(fleet.pick([0, 20, 200]) * fleet.random());
  };
  const deployed = deploys[deploy](fleet).finally(() => {
    isOver = true;
  });
  await Promise.all([deployed, moment().then(() => faults[fault](fleet))]);
  await fleet.fillTo(3);
  await fleet.recovers();
}

const first = Number(process.env.RAFT_FLEET_SEEDS_FROM ?? 1);
const seeds = Array.from({ length: Number(process.env.RAFT_FLEET_SEEDS ?? rounds(30)) }, (_, i) => first + i);

it.each(seeds)(
  'a fleet with the settings of the guide keeps its data through random deploys and crashes: seed %i',
  async (seed) => {
    await using fleet = await RandomFleet.ofSeed(seed, seed % 3 === 0 ? ofSmallFleet : ofGuide);
    const steps: string[] = [];
    try {
      for (let round = 0; round < 3; round++) await deployWithFault(fleet, steps);
      steps.push('crashes in a row');
      await crashesInARow(fleet);
      await fleet.recovers();
    } catch (cause) {
      const { voters, oldVoters, learners } = fleet.configuration;
      const state = JSON.stringify({ voters, oldVoters, learners, running: [...fleet.live] });
      throw new Error(`after ${steps.join(', ')}: ${state}`, { cause });
    }
    expect([...fleet.problems, ...(await fleet.wrongWrites())]).toEqual([]);
    expect(fleet.slowestStopMs).toBeLessThan(25_000);
  },
);
