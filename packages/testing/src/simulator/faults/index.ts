import type { World } from '../model.js';
import { checkpoints, deploys, timers } from './application.js';
import { backups } from './backups.js';
import { copies } from './copies.js';
import { diskErrors, hangs, outOfOrderDisks, slowDisks, throttledDisks } from './disk.js';
import { contextOf, type FaultKind } from './kind.js';
import { bursts, companions, handovers, strandings } from './load.js';
import { joins, leavers, membership, transfers } from './membership.js';
import { moves, registry } from './moves.js';
import {
  corruption,
  delays,
  drops,
  duplicates,
  hints,
  links,
  partitions,
  reordering,
  replays,
  resets,
} from './network.js';
import { retimings } from './options.js';
import {
  boundaryCrashes,
  crashes,
  lostMinority,
  pauses,
  powerLoss,
  recoveryCrashes,
  slowNodes,
  stops,
} from './process.js';
import { damage, lostLogs, oldCopies, rot, wipes } from './storage.js';
import { clocks, lateTimers, slowApplies, slowQueries, slowSnapshots, snapshotCalls } from './surroundings.js';

/**
 * Every kind of fault that a swarm draws from. A new feature adds its own here. The order matters to no other kind: each
 * has a stream of its own.
 */
export const faultKinds: readonly FaultKind[] = [
  delays,
  drops,
  duplicates,
  reordering,
  replays,
  corruption,
  partitions,
  resets,
  links,
  crashes,
  boundaryCrashes,
  recoveryCrashes,
  powerLoss,
  stops,
  pauses,
  slowNodes,
  slowDisks,
  outOfOrderDisks,
  hangs,
  diskErrors,
  damage,
  rot,
  wipes,
  oldCopies,
  clocks,
  lateTimers,
  slowApplies,
  slowSnapshots,
  snapshotCalls,
  bursts,
  handovers,
  membership,
  transfers,
  retimings,
  strandings,
  companions,
  lostLogs,
  slowQueries,
  backups,
];

/** Drawn from a stream of their own, so that a seed keeps its other kinds. */
export const laterKinds: readonly FaultKind[] = [
  deploys,
  timers,
  hints,
  throttledDisks,
  leavers,
  checkpoints,
  lostMinority,
  joins,
  moves,
  registry,
  copies,
];

/** Starts the kinds that the plan has. */
export function startFaults(world: World): void {
  for (const kind of [...faultKinds, ...laterKinds]) {
    if (world.plan.faults.includes(kind.name)) kind.start(contextOf(world, kind.name));
  }
}
