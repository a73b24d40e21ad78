import type { Host, World } from '../model.js';
import { attendMoves, committedMembers, corrected, knowsAllAddresses, listAll } from '../moves.js';
import type { FaultKind } from './kind.js';
import { begin } from './membership.js';

/**
 * Members return with their data at other addresses: one, or several that get the addresses of all in `peers` or `join`. The
 * operator may forget to correct `peers` on the others, and may run `updateNode` too early, too late, or although it is not needed.
 */
export const moves: FaultKind = {
  name: 'moves',
  chance: 0.25,
  start(context) {
    const { world, rng, every, after, victim } = context;
    const staleShare = rng.pick([0, 0.5]);
    const byHandShare = rng.pick([0, 0.3, 1]);
    let count = 0;
    attendMoves(world, (moved) => update(world, world.leader, moved));
    every(rng.scaled(5_000, 60_000), () => {
      // The guide has the operator wait for a healthy cluster between two moves.
      if (!knowsAllAddresses(world) || world.hosts.some(({ harm }) => harm !== null)) return;
      const members = committedMembers(world);
      const first = world.leader !== null && rng.chance(0.3) ? world.leader : rng.pick(members);
      const othersShare = rng.pick([0, 0, 0, 0.5, 1]);
      const moved = members.filter((host) => host === first || rng.chance(othersShare));
      const forgotten = world.hosts.filter((host) => !moved.includes(host) && rng.chance(staleShare));
      for (const host of forgotten) if (host.isMember && !host.joins) host.listed ??= host.run!.peers;
      for (const host of moved) move(host, `${host.id}-at${++count}`, rng.scaled(20, 20_000));
      correctPeers(world, moved, forgotten);
      for (const host of moved.filter(() => rng.chance(byHandShare))) {
        after(rng.scaled(10, 20_000), () => update(world, world.phase === 'safety' ? victim(0.3) : null, host));
      }
    });
  },
};

/** Every node has a registry, which supplies addresses and adds no member. It needs the kind `moves`. */
export const registry: FaultKind = { name: 'registry', chance: 0.3, start() {} };

function move(host: Host, address: string, downMs: number): void {
  host.world.coverage.moves++;
  host.crash(`to be moved to ${address}`);
  host.address = { ...host.address, address };
  host.isMoving = true;
  host.startLater(downMs);
}

function correctPeers(world: World, moved: readonly Host[], forgotten: readonly Host[]): void {
  for (const host of world.hosts) {
    if (moved.length > 1 && moved.includes(host)) listAll(host);
    else if (host.listed !== null && !forgotten.includes(host)) host.listed = corrected(world, host.listed);
  }
}

function update(world: World, asked: Host | null, moved: Host): void {
  if (asked === null || !asked.isUp) return;
  const { id, address, port } = moved.address;
  world.touch(asked, asked.run!);
  begin(
    world,
    asked,
    `update ${id} to ${address}`,
    asked.run!.node.updateNode(id, address, port, { timeoutMs: 5_000 }),
  );
}
