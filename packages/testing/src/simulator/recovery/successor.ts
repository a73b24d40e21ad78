import { harms } from '../draw-plan.js';
import { startFaults } from '../faults/index.js';
import { heal, livenessPhase } from '../liveness.js';
import type { Host, Workload, World } from '../model.js';
import { Operator } from '../operator.js';
import { SimulatedWorld } from '../world.js';
import { recover, restore } from './offline.js';
import type { Remains, StoredHost } from './remains.js';

/** Virtual milliseconds with faults, while the new cluster grows. */
const safetyMs = 30_000;

/**
 * The world of a recovered cluster. It has the same hosts and invariants, and its ledger starts with the old cluster's
 * entries that must survive.
 */
export function successorOf(old: World, remains: Remains): World {
  // The operator alone changes the membership, and until the cluster has grown it cannot lose any storage.
  const faults = old.plan.faults.filter(
    (name) => !['membership', 'leavers', 'joins', 'deploys', 'moves', 'registry', 'copies', ...harms].includes(name),
  );
  const tuningOf = (node: number) => ({ ...old.plan.tuningOf(node), deadServerCleanup: false });
  const plan = { ...old.plan, faults, safetyMs, tuningOf, beyondBudget: false };
  const world = new SimulatedWorld(old.seed, plan, old.options, old);
  world.ledger.inherit(old.ledger, remains.committed);
  for (const host of world.hosts) {
    host.forgetsPeers = true;
    host.held = true;
    host.disk.hasLostAnswers = remains.hasLostAnswers;
  }
  return world;
}

/** Restores or recovers one node, and adds the others under load and faults. */
export function* successorPhases(world: World, clients: Workload, remains: Remains): Generator<void, void> {
  const { source, formerMember } = remains;
  const first = world.host(remains.id)!;
  world.network.behaviour.encoded = world.plan.encoded;
  world.trace.line(
    '',
    () => `the cluster is lost, and ${first.id} begins another from its ${'backup' in source ? 'backup' : 'storage'}`,
  );
  if ('backup' in source) yield* restore(first, source.backup);
  else yield* recoverFrom(first, source.survivor);
  first.held = false;
  first.start();
  for (const host of world.hosts) {
    if (host.id === formerMember?.id) comeBack(host, formerMember);
    else if (host !== first && host.isFounder) world.schedule(host.rng.scaled(100, 10_000), () => join(host));
  }
  world.burst = (count, on) => clients.burst(count, on);
  clients.start();
  startFaults(world);
  yield* world.runUntil(world.now + safetyMs);
  heal(world);
  yield* livenessPhase(world, clients);
}

function* recoverFrom(host: Host, { disk, machine }: StoredHost): Generator<void, void> {
  host.disk.restore(disk);
  // A node asks the operator to empty a state machine that is ahead of a log without a snapshot.
  const isRefused = machine !== null && disk.log.snapshot === null && machine.lastApplied() > disk.log.lastIndex;
  if (!isRefused) host.disk.application = machine;
  yield* recover(host);
}

/** Restarts a former member, which must never be admitted. Later the operator empties it and adds it. */
function comeBack(host: Host, { disk, machine }: StoredHost): void {
  host.disk.restore(disk);
  if (disk.log.snapshot?.isCheckpoint === true) host.disk.application = machine;
  host.isFormerMember = true;
  host.held = false;
  host.startLater(host.rng.scaled(1, 3_000));
  host.world.coverage.formerMembers++;
  host.world.schedule(host.rng.between(5_000, 20_000), () => {
    host.crash('to be emptied');
    host.isFormerMember = false;
    join(host);
  });
}

function join(host: Host): void {
  host.harmed('replaced');
  host.world.coverage.joinedAfterRecovery++;
  new Operator(host).add();
}
