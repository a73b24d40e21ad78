import type { DiskFault } from '../disk/faults.js';
import type { Rng } from '../engine/random.js';
import type { World } from '../model.js';
import type { FaultKind } from './kind.js';

export const slowDisks: FaultKind = {
  name: 'slow-disks',
  chance: 0.5,
  start({ world, rng, every, after, victim }) {
    for (const host of world.hosts) host.behaviour.maxLatencyMs = rng.scaled(0.5, 40);
    every(rng.between(30_000, 120_000), () => {
      const host = victim(0.5);
      if (host === null) return;
      const usual = host.behaviour.maxLatencyMs;
      host.behaviour.maxLatencyMs = rng.scaled(100, 3_000);
      after(rng.scaled(1_000, 20_000), () => {
        // Not after the safety phase: the disk was reset then, and `usual` may stem from an overlapping slowdown.
        if (world.phase === 'safety') host.behaviour.maxLatencyMs = usual;
      });
    });
  },
};

/** Disks that become slow towards the end of the faults, and stay so while a minority is gone. */
export const throttledDisks: FaultKind = {
  name: 'throttled-disks',
  chance: 0.3,
  start({ world, rng, after }) {
    after(rng.between(0.85, 1) * world.plan.safetyMs, () => {
      if (world.phase === 'safety') throttle(world, rng);
    });
  },
};

/** Makes the syncs of all disks, or of some, nearly as slow as a leader tolerates. */
export function throttle(world: World, rng: Rng): void {
  const { electionTimeoutMaxMs } = world.plan.tuning;
  const { diskStallTimeoutMs = electionTimeoutMaxMs } = world.plan.tuningOf(0);
  const syncMs = rng.between(0.5, 0.9) * Math.min(diskStallTimeoutMs, electionTimeoutMaxMs);
  const share = rng.pick([0.5, 1]);
  for (const host of world.hosts.filter(() => rng.chance(share))) {
    world.trace.line(host.id, () => `has a disk whose syncs take ${Math.round(syncMs)} ms`);
    host.behaviour.syncMs = syncMs;
  }
}

export const outOfOrderDisks: FaultKind = {
  name: 'out-of-order-disks',
  chance: 0.3,
  start({ world }) {
    for (const host of world.hosts) host.behaviour.outOfOrder = true;
  },
};

/** Nothing completes any more, until the machine is switched off and on. */
export const hangs: FaultKind = {
  name: 'disk-hangs',
  chance: 0.25,
  start({ world, rng, every, after, victim }) {
    every(rng.between(60_000, 200_000), () => {
      const host = victim(0.5);
      if (host === null) return;
      const { run } = host;
      world.coverage.diskHangs++;
      world.trace.line(host.id, () => 'has a disk that hangs');
      host.behaviour.hung = true;
      after(rng.scaled(500, 20_000), () => {
        if (host.run !== run || world.phase !== 'safety') return;
        host.crash('because its disk hangs');
        host.startLater(rng.scaled(100, 5_000));
      });
    });
  },
};

const errors: readonly DiskFault[] = ['writeError', 'full', 'readError'];

export const diskErrors: FaultKind = {
  name: 'disk-errors',
  chance: 0.4,
  start({ rng, every, victim }) {
    every(rng.scaled(15_000, 120_000), () => {
      const host = victim(0.4);
      if (host !== null) host.behaviour.armed = { fault: rng.pick(errors), countdown: rng.int(0, 10) };
    });
  },
};
