/** What the members know of each other's addresses, and what an operator does about a member that is not found. */
import type { PeerAddress } from '@raft/core';
import { inspect } from './engine/inspect.js';
import type { Host, World } from './model.js';

const pollMs = 1_000;
/** How long the members get to find each other, before the operator changes their settings. */
const patienceMs = 15_000;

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
 * Follows "Addresses" in docs/guides/operations.md, also after the faults have ended. `update` is the command for a member whose
 * stored address is out of date. A member that has no leader to learn an address from is restarted with the addresses of all.
 * With a registry, the members must find each other by themselves.
 */
export function attendMoves(world: World, update: (moved: Host) => void): void {
  const hasRegistry = world.plan.faults.includes('registry');
  let waitingSince = world.now;
  const poll = (): void => {
    world.schedule(pollMs, poll);
    if (knowsAllAddresses(world)) for (const host of world.hosts) host.isMoving = false;
    if (hasRegistry) return;
    const members = committedMembers(world).filter(({ isUp }) => isUp);
    const { leader } = world;
    const moved = members.find((host) => leader?.isUp === true && lacksAddressOf(leader, host));
    if (moved !== undefined) update(moved);
    const lost = members.filter((host) => members.some((other) => lacksAddressOf(host, other)));
    if (lost.length === 0) waitingSince = world.now;
    if (world.now - waitingSince < patienceMs) return;
    waitingSince = world.now;
    for (const host of lost) if (!host.held && host.run!.node.leader === null) restart(host);
  };
  poll();
}

/** Gives the host the present addresses of all members for its next start. A `join` list always has them. */
export function listAll(host: Host): void {
  // An old copy of its data needs them too. An empty node would try to bootstrap a cluster of them.
  const hasData = host.isUp && inspect(host.run!.node)!.replica.log.configuration.members.length > 0;
  if (host.harm !== null && !hasData) return;
  const members = committedMembers(host.world);
  host.listed = host.joins ? null : [...new Set([host, ...members])].map(({ address }) => address);
}

/** Whether `host` knows `other` only at former addresses. */
function lacksAddressOf(host: Host, other: Host): boolean {
  const { node, peers, join } = host.run!;
  const known = [...inspect(node)!.replica.log.configuration.members, ...peers].filter(({ id }) => id === other.id);
  const { address, port } = other.address;
  return known.length > 0 && !known.some((one) => isAt(one, other)) && !join.includes(`${address}:${port}`);
}

function restart(host: Host): void {
  host.world.coverage.restartsForMoves++;
  listAll(host);
  host.crash('to be restarted with the addresses of all');
  host.startLater(1);
}
