import type { RaftNodeOptions } from '@raft/core';
import { Registry } from './formation/registry.js';
import type { Host, World } from './model.js';
import type { SimulatedProcess } from './run.js';

const registries = new WeakMap<World, Registry>();

/** The options for the fault `leavers`, with which a node leaves when it stops, or for the fault `registry`. */
export function registryOptions(host: Host, run: SimulatedProcess): Partial<RaftNodeOptions> {
  const { world } = host;
  const leaves = world.plan.faults.includes('leavers');
  if (!leaves && !world.plan.faults.includes('registry')) return {};
  let registry = registries.get(world);
  if (registry === undefined) {
    registry = new Registry(world);
    registry.calm();
    registries.set(world, registry);
  }
  const discovery = registry.discovery(host, run);
  if (!leaves) return { discovery, autoJoin: false };
  return { discovery, autoRejoin: true, removeUnlistedAfterMs: 15_000, leaveOnStop: true };
}
