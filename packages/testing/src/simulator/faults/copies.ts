import type { PeerAddress } from '@raft/core';
import { Clone } from '../clone.js';
import { inspect } from '../engine/inspect.js';
import type { Rng } from '../engine/random.js';
import type { Host } from '../model.js';
import type { Command } from '../workload/objects.js';
import type { FaultContext, FaultKind } from './kind.js';

/** How long the messages of a stopped clone may still arrive. */
const lingerMs = 60_000;
const writeEveryMs = 1_000;

/**
 * Clones of members start at other addresses, take writes, and are stopped again:
 *
 * - one clone with the settings of its original;
 * - one clone with its own address in `peers`, which looks like a move;
 * - a test system: clones of several members, whose `peers` have only the addresses of that system.
 */
export const copies: FaultKind = {
  name: 'copies',
  chance: 0.25,
  start(context) {
    const { world, rng, every } = context;
    let generation = 0;
    let freeAt = 0;
    every(rng.scaled(10_000, 60_000), () => {
      const originals = world.hosts.filter(mayBeCloned);
      // Two clones of one member would close each other's connections, so that members see neither for long.
      if (originals.length === 0 || world.now < freeAt) return;
      const forMs = Math.min(rng.scaled(3_000, 60_000), world.plan.safetyMs - world.now);
      freeAt = world.now + forMs;
      generation++;
      if (rng.chance(0.35)) startTestSystem(context, originals, generation, forMs);
      else startClone(context, rng.pick(originals), generation, forMs);
    });
  },
};

/** A copy of a node that waits for admission has the same boot id, and nobody can tell the two apart. */
function mayBeCloned(host: Host): boolean {
  return host.isMember && host.harm === null && inspect(host.run!.node)!.replica.admitted;
}

function startClone(context: FaultContext, original: Host, generation: number, forMs: number): void {
  const { world, rng, after } = context;
  const clone = new Clone(original, generation);
  const { peers } = original.run!;
  clone.peers = rng.chance(0.5) ? peers : peers.map((peer) => (peer.id === clone.id ? clone.address : peer));
  // Whether its original has stopped before or after the clone starts must not matter.
  if (rng.chance(0.3)) {
    original.crash('before its clone starts');
    original.startLater(rng.scaled(2_000, 20_000));
  }
  run(context, clone, forMs);
  if (rng.chance(0.5)) return;
  // The members now look for the original.
  after(rng.between(0, forMs), () => {
    const stopped = rng.chance(0.5) ? [original] : [original, rng.pick(world.hosts)];
    if (world.phase !== 'safety') return;
    for (const host of stopped) {
      host.crash('while a clone runs');
      host.startLater(host === original ? rng.scaled(2_000, 20_000) : rng.scaled(20, 2_000));
    }
  });
}

function startTestSystem(context: FaultContext, originals: readonly Host[], generation: number, forMs: number): void {
  const { world, rng } = context;
  const all = world.hosts.map((host) => new Clone(host, generation));
  const peers: readonly PeerAddress[] = all.map(({ address }) => address);
  const chosen = someOf(originals, rng);
  for (const clone of all.filter(({ id }) => chosen.some((host) => host.id === id))) {
    clone.peers = peers;
    run(context, clone, forMs);
  }
}

/** At least one. */
function someOf(hosts: readonly Host[], rng: Rng): Host[] {
  const first = rng.pick(hosts);
  return hosts.filter((host) => host === first || rng.chance(0.7));
}

function run({ world, rng, after }: FaultContext, clone: Clone, forMs: number): void {
  world.coverage.clones++;
  world.clones.add(clone);
  world.trace.line(clone.name, () => `has the peers ${clone.peers.map(({ address }) => address).join() || 'none'}`);
  clone.start();
  for (let atMs = rng.between(0, writeEveryMs); atMs < forMs; atMs += writeEveryMs) after(atMs, () => write(clone));
  after(forMs, () => clone.crash('for good'));
  after(forMs + lingerMs, () => world.clones.delete(clone));
}

function write(clone: Clone): void {
  const { world } = clone;
  if (!clone.isUp) return;
  const command: Command = { id: world.clones.newCommandId(), op: 'add', key: 'of clones', by: 1 };
  clone.run!.node.apply(command, { timeoutMs: 5_000 }).then(
    // Only a test system can commit it.
    () => world.coverage.cloneWrites++,
    () => {},
  );
}
