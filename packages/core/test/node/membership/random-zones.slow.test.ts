import { expect, it } from 'vitest';
import { seededRandom } from '../../../../../tooling/vitest/random.ts';
import { rounds } from '../../../../../tooling/vitest/rounds.ts';
import { after, clock } from '../support/clock.js';
import { ofGuide, ofSmallFleet } from '../support/fleet.js';
import { ZonedFleet } from '../support/zoned-fleet.js';

/** A minute of uptime, two moves, and a transfer of leadership. */
const settleMs = 100_000;

/** 4 to 12 instances in three zones. Those of one zone may have `yieldLeadership`. */
class Scenario {
  readonly fleet: ZonedFleet;
  readonly layout: string[];
  readonly yieldingZone: string | null;

  constructor(seed: number) {
    const random = seededRandom(seed);
    const size = 4 + Math.floor(9 * random());
    const hasFive = size >= 5 && random() < 0.5;
    this.fleet = new ZonedFleet(random, hasFive ? ofGuide : ofSmallFleet);
    // The first instances are the fewest with which the voters can be spread.
    const least = hasFive ? 'aabbc' : 'abc';
    this.layout = this.shuffled(Array.from({ length: size }, (_, i) => least[i] ?? this.fleet.pick('aabc')));
    this.yieldingZone = this.fleet.pick([null, ...'abc']);
  }

  optionsIn = (zone: string) => ({ yieldLeadership: zone === this.yieldingZone });
  start = (zone: string) => this.fleet.deployIn(zone, this.optionsIn(zone));
  replace = (id: string) => this.start(this.fleet.zones.get(id));

  shuffled<T>(items: Iterable<T>): T[] {
    const drawn = [...items].map((item) => ({ item, order: this.fleet.random() }));
    return drawn.sort((a, b) => a.order - b.order).map(({ item }) => item);
  }

  async form(): Promise<void> {
    const { fleet, layout } = this;
    await fleet.form(layout.slice(0, 3), (id) => this.optionsIn(layout[Number(id.slice(1)) - 1]));
    void fleet.keepWriting();
    for (const zone of layout.slice(3)) await this.start(zone);
  }
}

const steps: Record<string, (scenario: Scenario) => Promise<unknown>> = {
  async rolling(scenario) {
    for (const id of scenario.shuffled(scenario.fleet.live)) {
      await scenario.replace(id);
      await after(scenario.fleet.pick([0, 500, 3_000]));
      await scenario.fleet.retire([id]);
    }
  },
  async surge(scenario) {
    const old = scenario.shuffled(scenario.fleet.live);
    while (old.length > 0) {
      const batch = old.splice(0, 4);
      await Promise.all(batch.map(scenario.replace));
      await scenario.fleet.retire(batch);
    }
  },
  async zoneLostAndReturned({ fleet, replace }) {
    const lost = fleet.inZone(fleet.pick('abc'));
    await fleet.loseZone(fleet.zones.get(lost[0]));
    expect(await fleet.canWrite(), 'the other zones write').toBe(true);
    await after(fleet.pick([0, 30_000]));
    await Promise.all(lost.map(replace));
  },
  async crashingRelease({ fleet, start }) {
    const release = await Promise.all([...'abc'].map(start));
    await after(fleet.pick([2_000, 20_000, 50_000]));
    await Promise.all(release.map((id) => fleet.lose(id)));
  },
  async hungDisk({ fleet }) {
    fleet.stalledUntil.set(fleet.pick(fleet.live), clock.now() + 30_000);
    await after(30_000);
  },
};

const first = Number(process.env.RAFT_FLEET_SEEDS_FROM ?? 1);
const seeds = Array.from({ length: Number(process.env.RAFT_FLEET_SEEDS ?? rounds(6)) }, (_, i) => first + i);

it.each(seeds)(
  'a fleet in three zones comes to rest with its votes spread: seed %i',
  { timeout: 300_000 },
  async (seed) => {
    const scenario = new Scenario(seed);
    await using fleet = scenario.fleet;
    const { maxVoters } = fleet.settings;
    const done = [`${scenario.layout.join('')} with ${maxVoters} voters`];
    const restsSpread = async (): Promise<void> => {
      const moved = fleet.moves.length;
      await after(settleMs);
      const state = () => ({ voters: fleet.configuration.voters, elections: fleet.elected.length });
      const before = state();
      const context = done.join(', ');
      expect(before.voters, context).toHaveLength(maxVoters);
      expect(Math.max(...fleet.votes), context).toBeLessThan(maxVoters / 2);
      expect(fleet.moves.length - moved, context).toBeLessThanOrEqual(Math.ceil(maxVoters / 2));
      // The leader keeps its place while every other voter reports a slow disk.
      if (fleet.syncMs('') < 100) expect(fleet.zones.get(fleet.leaderId), context).not.toBe(scenario.yieldingZone);
      await after(12_000);
      expect(state(), context).toEqual(before);
    };

    await scenario.form();
    await restsSpread();
    for (const name of [fleet.pick(['rolling', 'surge']), 'zoneLostAndReturned', fleet.pick(Object.keys(steps))]) {
      done.push(name);
      await steps[name](scenario);
      await restsSpread();
    }
    expect([...fleet.problems, ...(await fleet.wrongWrites())]).toEqual([]);
  },
);
