import { definedOnly } from '../kit/defined-only.js';
import { drawMonitoring } from './draw-monitoring.js';
import { drawSize } from './draw-size.js';
import { drawTuningNumbers, type RaftTuningNumbers } from './draw-tuning.js';
import { Rng } from './engine/random.js';
import { faultKinds, laterKinds } from './faults/index.js';
import type { Plan, PlanOverrides } from './plan.js';

/** Faults that destroy storage. */
export const harms: readonly string[] = ['damage', 'lost-logs', 'rot', 'wipes', 'old-copies'];

/**
 * Optional phases after the run: a new cluster from one member's storage, or from a backup. Selected like fault kinds.
 */
const disasters = [
  { name: 'recoveries', chance: 0.2 },
  { name: 'restores', chance: 0.5 },
];

/** What `only` and `without` may name. */
export const faultNames: readonly string[] = [...faultKinds, ...laterKinds, ...disasters].map(({ name }) => name);

/** Draws a seed's plan. Swarm testing: each seed has different fault kinds, rates, sizes and limits. */
export function planFor(seed: number, overrides: PlanOverrides = {}): Plan {
  const rng = new Rng(seed, 'plan');
  const { nodes, learners } = overrides.nodes === undefined ? drawSize(seed) : { nodes: overrides.nodes, learners: 0 };
  const faults = rng.stream('faults');
  const drawn = [...faultKinds, ...disasters].filter(({ chance }) => faults.chance(chance)).map(({ name }) => name);
  const application = rng.stream('application');
  for (const { name, chance } of laterKinds) if (application.chance(chance)) drawn.push(name);
  for (const name of overrides.with ?? []) if (!drawn.includes(name)) drawn.push(name);
  if (learners > 0 && !drawn.includes('membership')) drawn.push('membership');
  const { beyondBudget = false } = overrides;
  const wanted = overrides.only ?? (beyondBudget ? [...new Set([...drawn, ...harms])] : drawn);
  const excluded = excludedFrom(wanted, overrides, learners, faults);
  const left = wanted.filter((name) => !excluded.includes(name) && overrides.without?.includes(name) !== true);
  // With `autoRejoin`, the cluster would race the simulated operator to replace a harmed member.
  const mayLeave = left.includes('membership') && !left.some((name) => harms.includes(name));
  const mayJoin = left.includes('membership') && !(mayLeave && left.includes('leavers'));
  const mayRegister = left.includes('moves') && !(mayJoin && left.includes('joins'));
  const isPossible: Readonly<Record<string, boolean>> = { leavers: mayLeave, joins: mayJoin, registry: mayRegister };
  const on = left.filter((name) => isPossible[name] ?? true);
  const workload = rng.stream('workload');
  const clients = workload.int(2, 6);
  const sessions = rng.stream('sessions');
  // Keeps the usual seeds cheap. With a given size, all tunings occur.
  const isLarge = overrides.nodes === undefined && nodes + learners > 5;
  const { tuningOf, tuning, leases } = drawTuning(rng.stream('tuning'), on, isLarge);
  const otherBlocks = drawOtherBlocks(rng.stream('blocks'));
  const care = drawMonitoring(rng.stream('care'), tuning.electionTimeoutMaxMs, on);
  const givenTuning = definedOnly(overrides.tuning);
  return {
    seed,
    nodes,
    spares: on.includes('membership') ? rng.stream('spares').int(1, 2) : 0,
    learners: on.includes('membership') ? learners : 0,
    faults: on,
    latestVersion: on.includes('deploys') ? 3 : 1,
    beyondBudget,
    safetyMs: overrides.safetyMs ?? 600_000,
    clients,
    // Keeps the total number of calls independent of the number of clients.
    thinkMs: clients * workload.between(400, 700),
    readShare: workload.between(0.15, 0.6),
    padShare: workload.pick([0, 0.05, 0.3]),
    padBytes: workload.pick([64, 1_000, 5_000]),
    snapshotPieceBytes: workload.pick([64, 500, 100_000]),
    encoded: workload.chance(0.25),
    sessionClients: sessions.int(0, 3),
    durableMachines: sessions.chance(0.3),
    sessionHolders: sessions.int(0, 2),
    ...definedOnly(overrides.settings),
    leases,
    tuning: { ...tuning, ...givenTuning },
    tuningOf: (node) => ({ ...care, ...tuningOf(node), ...(node % 2 === 1 && otherBlocks), ...givenTuning }),
  };
}

/** Of the seeds that draw both, a third has membership changes, a third destroys storage, and a third does both. */
function excludedFrom(
  wanted: readonly string[],
  { only, beyondBudget }: PlanOverrides,
  learners: number,
  rng: Rng,
): readonly string[] {
  if (!wanted.includes('membership') || !wanted.some((name) => harms.includes(name))) return [];
  if (beyondBudget === true) return ['membership'];
  // While the voters change, an old copy may go undetected (docs/internals/identity.md).
  const forBoth = ['old-copies'];
  // Only membership changes add the learners.
  return only === undefined && learners === 0 ? rng.pick([harms, ['membership'], forBoth]) : forBoth;
}

/** Gives some members different block sizes, so that a truncation can fall inside a block. */
function drawOtherBlocks(rng: Rng): Partial<RaftTuningNumbers> {
  return rng.chance(0.4)
    ? { maxAppendEntries: rng.pick([1, 3, 4_096]), maxAppendBytes: rng.pick([500, 1_048_576]) }
    : {};
}

function drawTuning(
  rng: Rng,
  faults: readonly string[],
  isLarge: boolean,
): Pick<Plan, 'tuning' | 'tuningOf' | 'leases'> {
  const tuning = drawTuningNumbers(rng, isLarge);
  const preVote = rng.pick(['on', 'on', 'on', 'off', 'mixed'] as const);
  const drawnQuorum = rng.pick(['on', 'on', 'on', 'off', 'mixed'] as const);
  const drawnSticky = rng.chance(0.8);
  // A node that does not know of its removal would disrupt the others for ever without this protection.
  const mustIgnore = faults.includes('membership') && preVote !== 'on';
  const checkQuorum = mustIgnore ? 'on' : drawnQuorum;
  const sticky = mustIgnore || drawnSticky;
  const isOn = (choice: 'on' | 'off' | 'mixed', node: number): boolean =>
    choice === 'mixed' ? node % 2 === 0 : choice === 'on';
  const readIndex = rng.chance(0.85);
  // Leases depend on clocks, so they are off when clock faults are on. Hints have an effect only without them.
  const leases = sticky && !faults.includes('clocks') && !(faults.includes('hints') && rng.chance(0.5));
  const limitApplyBacklog = rng.pick(['on', 'off', 'mixed'] as const);
  return {
    tuning,
    leases,
    tuningOf: (node) => ({
      enableLeasedReads: leases,
      enableReadIndex: readIndex,
      ...tuning,
      preVote: isOn(preVote, node),
      checkQuorum: isOn(checkQuorum, node),
      limitApplyBacklog: isOn(limitApplyBacklog, node),
      leaderStickinessMs: sticky ? tuning.electionTimeoutMinMs : 0,
    }),
  };
}
