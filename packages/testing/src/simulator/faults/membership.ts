import type { Configuration, MembershipResult, RaftError, RaftNode } from '@raft/core';
import { inspect } from '../engine/inspect.js';
import type { Rng } from '../engine/random.js';
import { hasAllVoters } from '../fault-budget.js';
import { staysLearner } from '../learners.js';
import type { Host, World } from '../model.js';
import type { FaultKind } from './kind.js';

/** Adds, removes, promotes and demotes members, through any node. */
export const membership: FaultKind = {
  name: 'membership',
  chance: 0.6,
  start({ world, rng, every, victim }) {
    const meanMs = rng.scaled(4_000, 40_000);
    every(meanMs, () => {
      const asked = victim(0.3);
      if (asked === null || !asked.isUp) return;
      const change = drawChange(world, rng, asked);
      const options = { timeoutMs: rng.scaled(300, 20_000) };
      world.touch(asked, asked.run!);
      world.trace.line('', () => `on ${asked.id}: ${change.what}`);
      const call = change.run(asked.run!.node, options).then((result) => {
        // A commit made in this step is recorded only after it.
        if (!asked.run?.dead) world.schedule(1, () => checkDone(world, change, result));
      });
      begin(world, asked, change.what, call);
    });
    if (world.hosts.some(staysLearner)) every(1_000, () => addLearner(world, rng));
  },
};

/** Members with `leaveOnStop` stop, alone or together, and rejoin later. It needs the kind `membership`. */
export const leavers: FaultKind = {
  name: 'leavers',
  chance: 0.5,
  start({ world, rng, every, after, victim }) {
    const stop = (): void => {
      const host = world.phase === 'safety' ? victim(0.3) : null;
      host?.stopCleanly(true, () => host.startLater(rng.scaled(20, 20_000)));
    };
    every(rng.scaled(8_000, 60_000), () => {
      for (let count = rng.pick([1, 1, 2, 3]); count > 0; count--) after(rng.scaled(0.1, 500), stop);
    });
  },
};

/** Empty machines ask to be added, with the option `join`. It needs the kind `membership`, and no registry. */
export const joins: FaultKind = {
  name: 'joins',
  chance: 0.5,
  start({ world, rng, every }) {
    every(rng.scaled(2_000, 60_000), () => {
      const host = rng.pick(world.hosts);
      const hasCluster = host.isUp ? inspect(host.run!.node)!.replica.log.lastIndex > 0 : true;
      if (hasCluster || host.isFounder || staysLearner(host) || host.joins) return;
      host.joins = true;
      host.crash('to be started with join');
      host.startLater(rng.scaled(20, 2_000));
    });
  },
};

/** Repeated leadership transfers. */
export const transfers: FaultKind = {
  name: 'transfers',
  chance: 0.5,
  start({ world, rng, every, victim }) {
    every(rng.scaled(5_000, 60_000), () => {
      const asked = victim(0.5);
      if (asked === null || !asked.isUp) return;
      const target = rng.chance(0.5) ? rng.pick(world.hosts).id : undefined;
      world.touch(asked, asked.run!);
      world.trace.line('', () => `on ${asked.id}: transfer leadership to ${target ?? 'anybody'}`);
      const call = asked.run!.node.transferLeadership(target, { timeoutMs: rng.scaled(300, 10_000) });
      begin(world, asked, 'transfer', call);
    });
  },
};

/** Adds one of the plan's learners that is not a member yet, or was removed. */
function addLearner(world: World, rng: Rng): void {
  const { leader } = world;
  if (leader === null || !leader.isUp) return;
  const { node } = leader.run!;
  const { members } = inspect(node)!.replica.log.configuration;
  const missing = world.hosts.filter((host) => staysLearner(host) && members.every(({ id }) => id !== host.id));
  if (missing.length === 0) return;
  const { id, address, port } = rng.pick(missing).address;
  world.touch(leader, leader.run!);
  begin(world, leader, `add ${id} as a learner`, node.addNode(id, address, port, { learner: true, timeoutMs: 5_000 }));
}

interface Change {
  readonly what: string;
  /** The postcondition of the change. */
  isDone(configuration: Configuration): boolean;
  run(node: RaftNode, options: { readonly timeoutMs: number }): Promise<MembershipResult>;
}

function drawChange(world: World, rng: Rng, asked: Host): Change {
  const configuration = inspect(asked.run!.node)?.replica.log.configuration;
  const members = configuration?.members.map(({ id }) => id) ?? [];
  const hosts = world.hosts.filter((host) => !staysLearner(host));
  const inside = hosts.filter(({ id }) => members.includes(id));
  const outside = hosts.filter(({ id }) => !members.includes(id));
  const member = rng.pick(inside.length > 0 ? inside : hosts);
  const stranger = outside.length > 0 ? rng.pick(outside) : null;
  const draw = rng.next();
  if (stranger !== null && draw < 0.4) {
    const { id, address, port } = stranger.address;
    const learner = rng.chance(0.3);
    return {
      what: `add ${id}${learner ? ' as a learner' : ''}`,
      isDone: (now) => now.voters.includes(id) || (now.learners.includes(id) && (learner || hasAllVoters(world, now))),
      run: (node, options) => node.addNode(id, address, port, { ...options, learner }),
    };
  }
  if (stranger !== null && draw < 0.55) {
    // A node that knows no members yet may be asked to replace itself.
    const change = { add: [stranger.address], remove: member === stranger ? [] : [member.id] };
    return {
      what: `replace ${member.id} by ${stranger.id}`,
      isDone: ({ voters }) => voters.includes(stranger.id) && (member === stranger || !voters.includes(member.id)),
      run: (node, options) => node.replaceNodes(change, options),
    };
  }
  const { id } = member;
  if (draw < 0.75) {
    const isGone = ({ members: left }: Configuration): boolean => left.every((one) => one.id !== id);
    return { what: `remove ${id}`, isDone: isGone, run: (node, options) => node.removeNode(id, options) };
  }
  if (draw < 0.87) {
    const votes = ({ voters }: Configuration): boolean => voters.includes(id);
    return { what: `promote ${id}`, isDone: votes, run: (node, options) => node.promoteNode(id, options) };
  }
  const learns = ({ learners }: Configuration): boolean => learners.includes(id);
  return { what: `demote ${id}`, isDone: learns, run: (node, options) => node.demoteNode(id, options) };
}

/** A change that is reported as done must be committed. */
function checkDone(world: World, { what, isDone }: Change, { index }: MembershipResult): void {
  const configuration = world.ledger.configurations.get(index);
  if (configuration === undefined) world.violate('done is committed', `${what}: entry ${index} is not committed`);
  else if (!isDone(configuration)) world.violate('done as asked', `${what}: entry ${index} says something else`);
}

/** Counts an administrative call until it settles, and checks its error. */
export function begin(world: World, host: Host, what: string, call: Promise<unknown>): void {
  const { run } = host;
  world.administrative++;
  let settled = false;
  const settle = (outcome: string): void => {
    if (settled) return;
    settled = true;
    world.administrative--;
    host.waiting.delete(abandon);
    world.trace.line('', () => `on ${host.id}: ${what}: ${outcome}`);
  };
  const abandon = (): void => settle('its node is gone');
  host.waiting.add(abandon);
  call.then(
    () => {
      if (run!.dead) return;
      world.coverage.administered++;
      settle('done');
    },
    (error: RaftError) => {
      if (run!.dead) return;
      settle(error.code);
      if (!isExpectedRefusal(world, error)) {
        world.violate('typed failures', `${what} failed with ${error.code} ${error.message}`);
      }
    },
  );
}

/** Whether a membership change or a leadership transfer may fail with this error. */
export function isExpectedRefusal(world: World, { code, details }: RaftError): boolean {
  // A member that has moved is added at another address than its stored one.
  if (code === 'RAFT_PEER_EXISTS') return world.coverage.moves > 0;
  if (code !== 'RAFT_IDENTITY_CONFLICT') return expectedRefusals.has(code);
  // A call that is retried finds its node added already, and that node may have lost its storage since.
  const added = world.host(String(details.nodeId));
  return added !== undefined && (added.wasHarmed || added.harm !== null);
}

const expectedRefusals: ReadonlySet<string> = new Set([
  'RAFT_TIMEOUT',
  'RAFT_ELECTION_TIMEOUT',
  'RAFT_LEADERSHIP_LOST',
  'RAFT_NOT_LEADER',
  'RAFT_STOPPED',
  'RAFT_NODE_NOT_FOUND',
  'RAFT_NODE_REMOVED',
  // The node that is to be added does not answer.
  'RAFT_INVALID_PEER',
  'RAFT_CONFIG_CHANGE_IN_PROGRESS',
  'RAFT_UNSAFE_MEMBERSHIP',
  'RAFT_CATCH_UP_TIMEOUT',
  'RAFT_TRANSFER_FAILED',
  'RAFT_TRANSFER_IN_PROGRESS',
  'RAFT_PEER_NOT_FOUND',
  'RAFT_NO_AVAILABLE_PEERS',
  'RAFT_INSUFFICIENT_PEERS',
  'RAFT_STALE_TERM',
]);
