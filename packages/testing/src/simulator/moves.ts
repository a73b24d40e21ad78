/** What the members know of each other's addresses, and what an operator does about a member that is not found. */
import type { PeerAddress } from '@raft/core';
import { inspect } from './engine/inspect.js';
import type { Host, World } from './model.js';

const pollMs = 1_000;
/** How long the members get to find each other, before the operator takes a step. */
const patienceMs = 15_000;
/** With these faults, a message of a former process can arrive after its successor has started. */
const lateFaults = ['delays', 'duplicates', 'reordering', 'replays', 'links', 'pauses'];

export function isAt({ address, port }: PeerAddress, host: Host): boolean {
  return address === host.address.address && port === host.address.port;
}

/** The same nodes, each at the address that it has now. */
export function corrected(world: World, peers: readonly PeerAddress[]): PeerAddress[] {
  return peers.map(({ id }) => world.host(id)!.address);
}

/** The members of the last committed configuration. */
export function committedMembers({ ledger, hosts }: World): Host[] {
  const members = [...ledger.configurations.values()].at(-1)?.members ?? [];
  return hosts.filter((host) => members.some(({ id }) => id === host.id));
}

/** Whether every member runs, and has applied a configuration with the present addresses of all. */
export function knowsAllAddresses(world: World): boolean {
  const members = committedMembers(world);
  const knowsAll = (host: Host): boolean => {
    if (!host.isUp) return false;
    const { replica, applied } = inspect(host.run!.node)!;
    const { configuration, configurationIndex } = replica.log;
    const isStored = (other: Host): boolean => configuration.members.some((member) => isAt(member, other));
    return applied.current >= configurationIndex && members.every(isStored);
  };
  return members.length > 0 && members.every(knowsAll);
}

/**
 * Follows "Addresses" in docs/guides/operations.md, also after the faults have ended. It only restarts nodes, and only for a cause
 * that the guide names. In every other case the members must find each other by themselves.
 */
export function attendMoves(world: World): void {
  let waitingSince = world.now;
  const poll = (): void => {
    world.schedule(pollMs, poll);
    if (knowsAllAddresses(world)) for (const host of world.hosts) host.isMoving = false;
    const members = committedMembers(world).filter(({ isUp }) => isUp);
    const unfound = members.filter((host) => members.some((other) => misplaces(other, host)));
    if (unfound.length === 0) waitingSince = world.now;
    if (world.now - waitingSince < patienceMs) return;
    waitingSince = world.now;
    const hidden = world.phase === 'liveness' ? unfound.filter((host) => isHiddenFromSome(host, members)) : [];
    for (const host of hidden) host.listed = committedMembers(world).map(({ address }) => address);
    const hasCause = (host: Host): boolean =>
      hasStalePeers(host) || hidden.includes(host) || (unfound.includes(host) && mayLookLikeCopy(host, members));
    for (const host of members.filter((one) => !one.held && hasCause(one))) restart(host);
  };
  poll();
}

/** Whether the address that `host` has stored for `other`, or else that in its `peers`, is out of date. */
function misplaces(host: Host, other: Host): boolean {
  const { node, peers } = host.run!;
  const known = [...inspect(node)!.replica.log.configuration.members, ...peers].find(({ id }) => id === other.id);
  return known !== undefined && !isAt(known, other);
}

function hasStalePeers({ run, world }: Host): boolean {
  return run!.peers.some((peer) => !isAt(peer, world.host(peer.id)!));
}

/**
 * Its `peers` leave out a member that has missed the moves of all that they list, so that this member takes them for those of
 * a test system. The guide demands all members in `peers` after several moves.
 */
function isHiddenFromSome(host: Host, members: readonly Host[]): boolean {
  const listed = host.run!.peers.map(({ id }) => host.world.host(id)!);
  if (listed.length === 0 || host.harm !== null) return false;
  const knowsNone = (other: Host): boolean => {
    const stored = inspect(other.run!.node)!.replica.log.configuration.members;
    return !listed.some((one) => stored.some((member) => isAt(member, one)));
  };
  return members.some((other) => !listed.includes(other) && misplaces(other, host) && knowsNone(other));
}

/** Another member has restarted before it found this one, or may have heard its old process after the new one. */
function mayLookLikeCopy({ run, world }: Host, members: readonly Host[]): boolean {
  const { startedAt } = run!;
  if (members.some((other) => other.run!.startedAt > startedAt)) return true;
  return startedAt < world.plan.safetyMs && lateFaults.some((name) => world.plan.faults.includes(name));
}

function restart(host: Host): void {
  host.world.coverage.restartsForMoves++;
  if (host.listed !== null) host.listed = corrected(host.world, host.listed);
  host.crash('to be restarted with correct peers');
  host.startLater(1);
}
