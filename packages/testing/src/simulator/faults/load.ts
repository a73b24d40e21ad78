import type { Host, World } from '../model.js';
import type { FaultKind } from './kind.js';

/** Many commands at once. */
export const bursts: FaultKind = {
  name: 'bursts',
  chance: 0.5,
  start({ world, rng, every }) {
    const largest = rng.pick([10, 40]);
    every(rng.scaled(15_000, 90_000), () => world.burst(rng.int(2, largest)));
  },
};

/** Removes the leader by any available means. On in every seed, so that leaders change. */
export const handovers: FaultKind = {
  name: 'handovers',
  chance: 1,
  start({ world, rng, every, after }) {
    every(rng.between(60_000, 130_000), () => {
      const { leader } = world;
      if (leader === null) return;
      const forMs = rng.scaled(world.plan.tuning.electionTimeoutMaxMs * 2, world.plan.tuning.electionTimeoutMaxMs * 6);
      const draw = rng.next();
      if (draw < 0.4 || world.hosts.length === 1) {
        leader.crash('to hand over');
        leader.startLater(forMs);
        return;
      }
      if (draw < 0.6) {
        leader.pause();
        after(forMs, () => leader.resume());
        return;
      }
      after(forMs, cutOff(world, leader));
    });
  },
};

/**
 * Isolates a leader with many unreplicated commands, and reconnects it when its successor is gone. The longer log is
 * then the less up-to-date one (§5.4.1).
 */
export const strandings: FaultKind = {
  name: 'strandings',
  chance: 0.3,
  start({ world, rng, every, after }) {
    const { electionTimeoutMaxMs } = world.plan.tuning;
    every(rng.scaled(15_000, 90_000), () => {
      const { leader } = world;
      if (leader === null || world.hosts.length < 3) return;
      const reconnect = cutOff(world, leader);
      world.burst(rng.int(10, 40), leader);
      after(electionTimeoutMaxMs * rng.between(1.5, 4), () => {
        reconnect();
        const successor = world.leader;
        if (world.phase !== 'safety' || successor === null || successor === leader) return;
        after(electionTimeoutMaxMs * rng.between(1.5, 4), cutOff(world, successor));
      });
    });
  },
};

/**
 * Isolates the leader together with a follower that has a slow disk. The follower's entries are replaced before they
 * are written, and must not be acknowledged.
 */
export const companions: FaultKind = {
  name: 'companions',
  chance: 0.15,
  start({ world, rng, every, after }) {
    const { electionTimeoutMaxMs } = world.plan.tuning;
    every(rng.scaled(15_000, 90_000), () => {
      const { leader } = world;
      if (leader === null || world.hosts.length < 4) return;
      const companion = rng.pick(world.hosts.filter((host) => host !== leader));
      const usual = Math.min(40, companion.behaviour.maxLatencyMs);
      const reconnect = cutOff(world, leader, companion);
      companion.behaviour.maxLatencyMs = electionTimeoutMaxMs * rng.between(2, 5);
      for (const delayMs of [0, 20, 100]) {
        after(delayMs, () => {
          if (leader.isUp && world.phase === 'safety') world.burst(rng.int(1, 8), leader);
        });
      }
      after(electionTimeoutMaxMs * rng.between(1.5, 4), reconnect);
      after(electionTimeoutMaxMs * 5, () => {
        companion.behaviour.maxLatencyMs = usual;
      });
    });
  },
};

/** Isolates the leader, optionally with one follower, in both directions. Returns a function that heals the cut. */
function cutOff(world: World, leader: Host, companion = leader): () => void {
  const others = world.hosts.filter((host) => host !== leader && host !== companion);
  const cuts = [...new Set([leader, companion])].flatMap(({ id }) =>
    others.flatMap((host) => [[id, host.id] as const, [host.id, id] as const]),
  );
  world.coverage.partitions++;
  world.trace.line(
    '',
    () => `the leader ${leader.id} is cut off${companion === leader ? '' : ` with ${companion.id}`}`,
  );
  world.network.cut(cuts);
  return () => {
    if (world.phase === 'safety') world.network.mend(cuts);
  };
}
