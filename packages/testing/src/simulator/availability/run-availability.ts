import { planFor } from '../draw-plan.js';
import type { Rng } from '../engine/random.js';
import { Violation } from '../engine/violation.js';
import { livenessPhase, membersOf } from '../liveness.js';
import type { Workload, World } from '../model.js';
import type { Plan } from '../plan.js';
import { objects, runAndCheck, type SeedOptions, type SeedResult } from '../run-seed.js';
import { SimulatedWorld } from '../world.js';
import { changes, newcomersFor, type Situation } from './changes.js';

export interface AvailabilityResult {
  readonly seed: number;
  readonly violation: SeedResult['violation'];
  /** By the name of each change: the longest time without an acknowledged write, in virtual milliseconds. */
  readonly gapsMs: Readonly<Record<string, number>>;
  readonly acknowledged: number;
  readonly trace: readonly string[];
}

/** The default timing, except that promotions do not wait ten seconds each. */
const timing = {
  heartbeatIntervalMs: 150,
  electionTimeoutMinMs: 1_000,
  electionTimeoutMaxMs: 2_000,
  stabilizationTimeMs: 300,
};
const writeEveryMs = 10;

/**
 * Runs every kind of membership and leadership change, in the seed's order, under write load and without faults. In
 * addition to all invariants, `available` must hold: no gap between acknowledged writes reaches the minimum election
 * timeout.
 */
export async function runAvailability(
  seed: number,
  { engine, wire = null, trace = false }: Pick<SeedOptions, 'engine' | 'wire' | 'trace'>,
): Promise<AvailabilityResult> {
  const settings = { engine, wire, countAssertions: true, verbose: trace, application: objects };
  const world = new SimulatedWorld(seed, calmPlan(seed), settings);
  const clients = objects.workload(world);
  const rng = world.rng.stream('availability');
  const gapsMs: Record<string, number> = {};
  function* steps(): Generator<void, void> {
    world.network.behaviour.encoded = world.plan.encoded;
    world.network.behaviour.meanDelayMs = rng.scaled(0.5, 10);
    for (const host of world.hosts) if (host.isFounder) host.startLater(1);
    yield* world.runUntil(5 * timing.electionTimeoutMaxMs);
    const load = new Load(world, clients, rng);
    for (const [name, change] of rng.shuffle(Object.entries(changes))) {
      world.trace.line('', () => name);
      gapsMs[name] = yield* load.during(name, change(situationOf(world, rng)));
    }
    yield* livenessPhase(world, clients);
  }
  const violation = await runAndCheck(world, clients, steps());
  return { seed, violation, gapsMs, acknowledged: world.coverage.ok, trace: world.trace.lines };
}

/** Windows are wide enough for the load; snapshots are frequent, so that newcomers begin with one. */
function calmPlan(seed: number): Plan {
  const nodes = seed % 2 === 0 ? 3 : 5;
  const tuning = {
    ...timing,
    maxAppendEntries: 4_096,
    maxAppendBytes: 1_048_576,
    maxInflightAppends: 64,
    maxInflightBytes: 16_777_216,
    maxUncommittedBytes: 67_108_864,
    maxPendingProposals: 100_000,
    snapshotThreshold: 300,
    snapshotMinBytes: 0,
    trailingLogs: 50,
  };
  const drawn = planFor(seed, { nodes, only: ['membership'], tuning });
  return { ...drawn, spares: newcomersFor(nodes), leases: false, tuningOf: () => tuning };
}

function situationOf(world: World, rng: Rng): Situation {
  const { leader } = world;
  if (leader === null) throw new Violation('available', 'there is no leader', world.now);
  const members = membersOf(world);
  // A member that is removed stops for good.
  for (const member of members) member.held = true;
  const [asked, other, ...rest] = rng.shuffle(members.filter((host) => host !== leader));
  const unused = world.hosts.filter((host) => !host.held);
  return {
    node: asked!.run!.node,
    leader: leader.id,
    others: [other!.id, ...rest.map(({ id }) => id)],
    newcomer: () => {
      const host = unused.shift()!;
      host.startLater(0);
      return host.address;
    },
  };
}

/** Writes on any member at a steady rate, whether or not earlier ones were answered. */
class Load {
  private acknowledgedAt: number;

  constructor(
    private readonly world: World,
    private readonly clients: Workload,
    private readonly rng: Rng,
  ) {
    this.acknowledgedAt = world.now;
  }

  /**
   * Returns the longest gap, rounded up to `writeEveryMs`. Includes the change's after-effects, such as an election.
   */
  *during(name: string, change: Promise<unknown>): Generator<void, number> {
    const { world, clients, rng } = this;
    let endsAt = Number.POSITIVE_INFINITY;
    change.then(
      () => {
        endsAt = world.now + timing.electionTimeoutMaxMs;
      },
      (error: unknown) => world.violate('done as asked', `${name}: ${String(error)}`),
    );
    let longestMs = 0;
    while (world.now < endsAt) {
      const { ok } = world.coverage;
      const host = rng.pick(world.hosts.filter(({ isMember }) => isMember));
      clients.write(clients.calls, host, () => {}, 10_000, true);
      yield* world.runUntil(world.now + writeEveryMs);
      longestMs = Math.max(longestMs, world.now - this.acknowledgedAt);
      if (longestMs >= timing.electionTimeoutMinMs) {
        throw new Violation('available', `${name}: no write was acknowledged for ${longestMs} ms`, world.now);
      }
      if (world.coverage.ok > ok) this.acknowledgedAt = world.now;
    }
    return longestMs;
  }
}
