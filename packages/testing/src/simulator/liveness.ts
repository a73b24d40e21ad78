import { healthyDisk } from './disk/faults.js';
import { inspect } from './engine/inspect.js';
import { Violation } from './engine/violation.js';
import { hasAllVoters, isBeyondBudget } from './fault-budget.js';
import { checkReleased } from './invariants/backups.js';
import { checkResultsStored } from './invariants/session-results.js';
import type { Host, Workload, World } from './model.js';
import { isAt } from './moves.js';

/** Virtual milliseconds within which a fault-free cluster must recover. */
const boundMs = 90_000;
const lookEveryMs = 250;
/** How long it must then stay stable. */
const stableMs = 5_000;
/** The latest deadline of any call begun during the faults, counted from their end. */
const lastDeadlineMs = 21_000;

/** Ends all faults: resets the network, disks and clocks, and starts every host. */
export function heal(world: World): void {
  world.phase = 'liveness';
  world.trace.line('', () => 'all faults end');
  world.network.heal();
  for (const host of world.hosts) {
    // A restart finds the corruption faster than the scrubber.
    if (host.harm === 'rotten') host.crash('to look at its storage');
    host.turnMs = 0;
    host.maxLatenessMs = 0;
    host.maxApplyMs = 0;
    host.maxQueryMs = 0;
    host.maxSnapshotPieceMs = 0;
    host.snapshotFailureRate = 0;
    host.clock.setRate(1, world.now);
    host.disarm();
    host.behaviour = healthyDisk();
    const hung = host.hungOperations;
    host.hungOperations = [];
    for (const operation of hung) operation();
    host.resume();
    if (host.isUp) void host.run!.node.updateConfig(world.plan.tuningOf(host.number));
    if (host.run === null) host.startLater(host.rng.between(1, 200));
  }
}

/** Once faults stop: one stable leader, all members equal, calls succeed and none is left over (invariant 20). */
export function* livenessPhase(world: World, clients: Workload): Generator<void, void> {
  clients.stop();
  const deadline = world.now + boundMs;
  let wellSince = Number.POSITIVE_INFINITY;
  let problem: string | null = 'no check has run';
  let leader: Host | null = null;
  while (problem !== null || world.now - wellSince < stableMs) {
    if (world.now > deadline && isBeyondBudget(world)) {
      world.coverage.lostQuorums++;
      return;
    }
    if (world.now > deadline) {
      throw new Violation('liveness', `after ${boundMs} ms without faults ${String(problem)}`, world.now);
    }
    yield* world.runUntil(world.now + lookEveryMs);
    problem = problemOf(world);
    if (problem !== null || world.leader !== leader) {
      leader = world.leader;
      wellSince = world.now;
      problem ??= 'the leader has just changed';
    }
  }
  yield* finalCalls(world, clients);
}

/** Runs a write and a linearizable read on every node, and checks that no call is still pending. */
function* finalCalls(world: World, clients: Workload): Generator<void, void> {
  const { ok, reads } = world.coverage;
  const hosts = membersOf(world);
  for (const host of hosts) {
    clients.write(-1, host, () => {}, 10_000, true);
    clients.read(-1, host, () => {}, 10_000);
    yield* world.runUntil(world.now + 200);
  }
  yield* world.runUntil(world.now + 12_000);
  const { coverage } = world;
  if (coverage.ok < ok + hosts.length || coverage.reads < reads + hosts.length) {
    throw new Violation('liveness', 'a write or a linearizable read failed although nothing was wrong', world.now);
  }
  // A request whose response was lost waits for its deadline.
  if (world.administrative > 0) yield* world.runUntil(world.plan.safetyMs + lastDeadlineMs);
  if (world.administrative > 0) {
    throw new Violation('calls settle', `${world.administrative} changes of the membership never settled`, world.now);
  }
  if (clients.pending > 0) {
    throw new Violation('calls settle', `${clients.pending} calls never settled`, world.now);
  }
  yield* finishRejoins(world, hosts);
  const problem = problemOf(world);
  if (problem !== null) throw new Violation('liveness', `at the end ${problem}`, world.now);
  checkStates(world);
}

/**
 * A removed node may return during the final calls, through the operator or `autoRejoin`. It gets the usual time to catch
 * up and be promoted.
 */
function* finishRejoins(world: World, members: readonly Host[]): Generator<void, void> {
  const deadline = world.now + boundMs;
  // Without a leader, a founder that was removed would look as if it had returned.
  if (world.leader === null || membersOf(world).every((host) => members.includes(host))) return;
  while (problemOf(world) !== null && world.now < deadline) yield* world.runUntil(world.now + lookEveryMs);
}

/** The members of the leader's configuration, or the initial members if there is no leader yet. */
export function membersOf(world: World): Host[] {
  const { leader } = world;
  const configuration = leader === null ? undefined : inspect(leader.run!.node)!.replica.log.configuration;
  const isMember = ({ id, isFounder }: Host): boolean =>
    configuration === undefined ? isFounder : configuration.members.some((member) => member.id === id);
  return world.hosts.filter(isMember);
}

/** Why the cluster is not healthy; null if it is. */
function problemOf(world: World): string | null {
  const hosts = membersOf(world);
  // Nothing repairs a machine that was removed.
  const harmed = (world.plan.faults.includes('membership') ? hosts : world.hosts).find((host) => host.harm !== null);
  if (harmed !== undefined) return `${harmed.id}, whose storage was ${String(harmed.harm)}, has not been repaired`;
  const down = hosts.find((host) => !host.isUp);
  if (down !== undefined) return `${down.id} is not up`;
  const leaders = world.hosts.filter((host) => host.leads);
  if (leaders.length !== 1) return `there are ${leaders.length} leaders`;
  const leader = inspect(leaders[0]!.run!.node)!.replica;
  const { configuration } = leader.log;
  if (configuration.oldVoters !== null) return 'a change of the membership is not complete';
  if (!configuration.voters.includes(leaders[0]!.id)) return `${leaders[0]!.id} is leader but not a voter`;
  const misplaced = configuration.members.find((member) => !isAt(member, world.host(member.id)!));
  if (misplaced !== undefined) return `the new address of ${misplaced.id} is not stored`;
  const waiting = configuration.members.find(
    ({ id, promote }) => promote === true && configuration.learners.includes(id),
  );
  if (waiting !== undefined && !hasAllVoters(world, configuration)) return `${waiting.id} was not promoted`;
  for (const host of hosts) {
    const { replica, applied } = inspect(host.run!.node)!;
    if (replica.term !== leader.term) return `${host.id} is in term ${replica.term}, and the leader in ${leader.term}`;
    if (replica.leader !== leaders[0]!.id) return `${host.id} follows ${String(replica.leader)}`;
    if (replica.log.lastIndex !== leader.log.lastIndex) {
      return `the log of ${host.id} ends at ${replica.log.lastIndex}, and the leader's at ${leader.log.lastIndex}`;
    }
    if (replica.commit !== leader.log.lastIndex) {
      return `${host.id} has committed ${replica.commit} of ${leader.log.lastIndex}`;
    }
    if (applied.current !== replica.commit) return `${host.id} has applied ${applied.current} of ${replica.commit}`;
  }
  return null;
}

/** State machines and sessions are the same everywhere. */
function checkStates(world: World): void {
  const isWhole = !world.hosts.some(({ disk }) => disk.hasLostAnswers);
  const sessionsOf = ({ run }: Host): string => (isWhole ? inspect(run!.node)!.sessions.serialize() : '');
  const stateOf = (host: Host): string => host.run!.machine.state() + sessionsOf(host);
  const members = membersOf(world);
  for (const host of members) checkResultsStored(host);
  for (const host of members) checkReleased(host);
  if (world.violation !== null) throw world.violation;
  const [first, ...others] = members;
  const state = stateOf(first!);
  for (const host of others) {
    if (stateOf(host) === state) continue;
    throw new Violation('state machine safety', `${host.id} and ${first!.id} end with different states`, world.now);
  }
}
