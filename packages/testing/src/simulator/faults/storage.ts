import { knowsLaterBoot } from '../disk/records.js';
import { hasIntactQuorum, isBeyondBudget, mayHaveFewerVoters } from '../fault-budget.js';
import type { Host, World } from '../model.js';
import type { FaultContext, FaultKind } from './kind.js';

/*
 * Faults that destroy storage. Within the budget, so few hosts are unrepaired at any time that every committed entry
 * survives on enough others. Beyond it, any host can be hit, repeatedly.
 */

function mayHarm(world: World, host: Host): boolean {
  const { hosts, plan, ledger } = world;
  // A member is found at a new address by its data, and finds the others by theirs.
  if (hosts.some(({ isMoving }) => isMoving)) return false;
  if (mayHaveFewerVoters(world)) {
    const committed = [...ledger.configurations.values()].at(-1);
    if (committed === undefined || isBeyondBudget(world) || !hasIntactQuorum(world, committed, host)) return false;
  }
  const harmed = hosts.filter((host) => host.harm !== null);
  const budget = plan.beyondBudget ? Number.POSITIVE_INFINITY : Math.floor((hosts.length - 1) / 2);
  return harmed.length < budget && ledger.lastCommitted >= 5;
}

function anyHost({ world, rng }: FaultContext): Host {
  return rng.pick(world.hosts.filter((host) => host.harm === null || world.plan.beyondBudget));
}

/** Records that were flipped, zeroed or lost, found at the next start. */
export const damage: FaultKind = {
  name: 'damage',
  chance: 0.6,
  start(context) {
    const { world, rng, every } = context;
    every(rng.between(30_000, 150_000), () => {
      const host = anyHost(context);
      if (!mayHarm(world, host)) return;
      host.crash('and its storage is damaged');
      host.harmed('damaged');
      for (let records = rng.pick([1, 1, 1, 2, 4]); records > 0; records--) {
        const what = host.disk.damage(rng);
        world.coverage.damages++;
        world.trace.line(host.id, () => `has ${what}`);
      }
      host.startLater(rng.scaled(100, 10_000));
    });
  },
};

/**
 * The leader crashes with barely replicated commands and loses a log record. It restarts before or soon after a
 * successor is elected, and may crash again during its repair.
 */
export const lostLogs: FaultKind = {
  name: 'lost-logs',
  chance: 0.2,
  start({ world, rng, every, after }) {
    every(rng.between(30_000, 120_000), () => {
      const { leader } = world;
      if (leader === null || leader.harm !== null || !mayHarm(world, leader)) return;
      const { run } = leader;
      world.burst(rng.int(5, 30), leader);
      after(rng.scaled(1, 100), () => {
        if (world.phase !== 'safety' || leader.run !== run || leader.harm !== null || !mayHarm(world, leader)) return;
        leader.crash('and a part of its log is lost');
        leader.harmed('damaged');
        const what = leader.disk.damage(rng, 'l');
        world.coverage.damages++;
        world.trace.line(leader.id, () => `has ${what}`);
        leader.startLater(rng.scaled(20, 2_000));
        if (rng.chance(0.6)) leader.armCrash(['afterSync'], rng.int(2, 10));
      });
    });
  },
};

/** Corrupts a record while the node runs. The next read, the scrubber or the next start finds it. */
export const rot: FaultKind = {
  name: 'rot',
  chance: 0.5,
  start(context) {
    const { world, rng, every } = context;
    every(rng.between(30_000, 150_000), () => {
      const host = anyHost(context);
      if (!mayHarm(world, host) || !host.isUp) return;
      // Beyond the budget, one record at a time per host, so that the end of the repair is known.
      if (world.plan.beyondBudget && host.rotten !== null) return;
      const key = host.disk.somethingKept(rng);
      if (key === undefined) return;
      host.harmed('rotten');
      const record = host.disk.rot(key, rng);
      host.rotten = { run: host.run!, record };
      world.coverage.rotten++;
      world.trace.line(host.id, () => `can no longer read ${record.name}`);
    });
  },
};

export const wipes: FaultKind = {
  name: 'wipes',
  chance: 0.4,
  start(context) {
    const { world, rng, every } = context;
    every(rng.between(60_000, 300_000), () => {
      const host = anyHost(context);
      if (!mayHarm(world, host)) return;
      // If every disk were empty, no node could know that the cluster ever existed.
      const others = world.hosts.filter((other) => other !== host);
      if (others.every(({ harm }) => harm === 'wiped' || harm === 'replaced')) return;
      host.crash('and is wiped');
      host.harmed('wiped');
      host.disk.wipe();
      // The only initial member may not keep its `peers` once the cluster has grown.
      host.forgetsPeers = rng.chance(0.6) || world.plan.nodes === 1;
      world.coverage.wipes++;
      host.startLater(rng.scaled(100, 5_000));
    });
  },
};

/**
 * Copies a host's data and restores the copy much later, but only where docs/internals/identity.md guarantees
 * detection.
 */
export const oldCopies: FaultKind = {
  name: 'old-copies',
  chance: 0.5,
  start(context) {
    const { world, rng, every } = context;
    every(rng.between(20_000, 60_000), () => {
      const host = anyHost(context);
      if (world.ledger.lastCommitted >= 5 && (host.copy === null || rng.chance(0.2))) host.copy = host.disk.copy();
    });
    every(rng.between(60_000, 200_000), () => {
      const host = anyHost(context);
      if (!mayHarm(world, host) || host.copy === null || !isKnownToBeOld(host)) return;
      host.crash('and gets an old copy of its data');
      host.harmed('copied');
      host.disk.restore(host.copy);
      host.copy = null;
      world.coverage.oldCopies++;
      host.startLater(rng.scaled(100, 5_000));
    });
  },
};

/** Whether every majority includes a node that knows a later boot epoch. */
function isKnownToBeOld({ id, copy, world }: Host): boolean {
  const knowing = world.hosts.filter(
    (other) =>
      other.id !== id && other.harm === null && knowsLaterBoot(other.disk.durably(`p${id}`), copy!.image.get('i')),
  );
  return knowing.length >= Math.ceil(world.hosts.length / 2);
}
