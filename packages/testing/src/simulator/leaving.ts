import type { RaftNodeOptions } from '@raft/core';
import { Registry } from './formation/registry.js';
import type { Host, World } from './model.js';
import type { SimulatedProcess } from './run.js';

const registries = new WeakMap<World, Registry>();

/** The options with which a node leaves when it stops, if the plan has `leavers`. */
export function leavingOptions(host: Host, run: SimulatedProcess): Partial<RaftNodeOptions> {
  const { world } = host;
  if (!world.plan.faults.includes('leavers')) return {};
  let registry = registries.get(world);
  if (registry === undefined) {
    registry = new Registry(world);
    registry.calm();
    registries.set(world, registry);
  }
  const discovery = registry.discovery(host, run);
  return { discovery, autoRejoin: true, removeUnlistedAfterMs: 15_000, leaveOnStop: true };
}
