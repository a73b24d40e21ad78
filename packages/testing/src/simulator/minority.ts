import type { Configuration } from '@raft/core';
import { inspect, type ReplicaView } from './engine/inspect.js';
import type { Rng } from './engine/random.js';
import { Violation } from './engine/violation.js';
import { throttle } from './faults/disk.js';
import { heal } from './liveness.js';
import type { Host, Workload, World } from './model.js';

/** Maximum election timeouts within which the majority must commit a write, or get further in catching up. */
const boundTimeouts = 100;
/** A supervisor may take 30 s to restart a member. */
const leastBoundMs = 90_000;
const pollMs = 500;

/** Ends all faults, except that a minority is dead or has hung disks, and throttled disks stay slow. The others must commit. */
export function* minorityPhase(world: World, clients: Workload): Generator<void, void> {
  // The bootstrap needs all initial members.
  if (world.ledger.lastCommitted === 0) return;
  const rng = world.rng.stream('minority');
  const gone = drawMinority(world, rng);
  heal(world);
  clients.stop();
  if (world.plan.faults.includes('throttled-disks')) throttle(world, rng);
  for (const host of gone) {
    world.trace.line(host.id, () => 'is gone for good');
    host.held = true;
    if (host.isUp && rng.chance(0.5)) host.behaviour.hung = true;
    else host.crash('for good');
  }
  if (yield* commits(world, clients, gone)) world.coverage.minoritiesLost += Math.min(1, gone.length);
  else if (!hasMajority(world, gone) || isKnownLimit(world, gone)) world.coverage.minoritiesExcused++;
  else {
    const reasons = survivorsOf(world, gone).map(describe);
    const what = `nothing commits without ${gone.map(({ id }) => id).join(', ') || 'any fault'}`;
    throw new Violation('a majority suffices', `${what}: ${reasons.join(' ')}`, world.now);
  }
  for (const host of gone) host.held = false;
}

/** As many hosts as the cluster tolerates, and more often than not its leader. */
function drawMinority(world: World, rng: Rng): Host[] {
  const gone: Host[] = [];
  const ranked = world.hosts.map((host) => ({ host, rank: host.leads && rng.chance(0.6) ? -1 : rng.next() }));
  for (const { host } of ranked.sort((a, b) => a.rank - b.rank)) {
    if (host.harm === null && hasMajority(world, [...gone, host])) gone.push(host);
  }
  return gone;
}

function* commits(world: World, clients: Workload, gone: readonly Host[]): Generator<void, boolean> {
  const boundMs = Math.max(leastBoundMs, boundTimeouts * world.plan.tuning.electionTimeoutMaxMs);
  const { ledger } = world;
  // With slow disks and tiny windows, catching up to here can take any time.
  const stored = Math.max(...survivorsOf(world, gone).map(({ disk }) => disk.durableLog.lastIndex));
  let newIndex = Number.POSITIVE_INFINITY;
  let isWriting = false;
  let best = { entries: 0, at: world.now };
  while (ledger.lastCommitted < newIndex) {
    let entries = 0;
    for (const { disk } of world.hosts) entries += Math.min(disk.durableLog.lastIndex, stored);
    if (entries > best.entries) best = { entries, at: world.now };
    if (world.now > best.at + boundMs) return false;
    const { leader } = world;
    // A leader notices that its disk hangs only when it writes.
    if (leader !== null && !isWriting) {
      if (!gone.includes(leader)) newIndex = Math.min(newIndex, replicaOf(leader)!.log.lastIndex + 1);
      isWriting = true;
      clients.write(-1, leader, () => (isWriting = false), 10_000, true);
    }
    yield* world.runUntil(world.now + pollMs);
  }
  return true;
}

function describe(host: Host): string {
  const log = replicaOf(host)?.log;
  if (log === undefined) return `${host.id} is down.`;
  const { voters, oldVoters } = log.configuration;
  const change = `${oldVoters === null ? '' : `${oldVoters} to `}${voters}`;
  const state = `log ends at ${log.lastIndex} of term ${log.lastTerm}, with the voters ${change} since ${log.configurationIndex}`;
  return `${host.run!.node.why()} Its ${state}.`;
}

function survivorsOf(world: World, gone: readonly Host[]): Host[] {
  return world.hosts.filter((host) => host.harm === null && !gone.includes(host));
}

function replicaOf({ run }: Host): ReplicaView | undefined {
  return run === null ? undefined : inspect(run.node)?.replica;
}

/** Whether the survivors are a majority of the committed voters, and of those of every change that has begun. */
function hasMajority(world: World, gone: readonly Host[]): boolean {
  const survivors = survivorsOf(world, gone);
  const [index, committed] = [...world.ledger.configurations].at(-1)!;
  const logs = survivors.flatMap((host) => replicaOf(host)?.log ?? []);
  const begun = logs.filter((log) => log.configurationIndex > index).map((log) => log.configuration);
  const isMajority = (ids: readonly string[]): boolean =>
    2 * survivors.filter(({ id }) => ids.includes(id)).length > ids.length;
  const holds = ({ voters, oldVoters }: Configuration): boolean =>
    isMajority(voters) && isMajority(oldVoters ?? voters);
  return [committed, ...begun].every(holds);
}

/** A learner has the newest log and may not campaign, while an abandoned promotion makes another member need its vote. */
function isKnownLimit(world: World, gone: readonly Host[]): boolean {
  const logs = survivorsOf(world, gone).flatMap((host) => {
    const log = replicaOf(host)?.log;
    return log === undefined ? [] : { id: host.id, log };
  });
  return logs.some(
    ({ id, log }) =>
      log.configuration.learners.includes(id) &&
      logs.some(
        ({ log: other }) =>
          other.lastTerm < log.lastTerm &&
          other.configuration.oldVoters !== null &&
          other.configuration.voters.includes(id),
      ),
  );
}
