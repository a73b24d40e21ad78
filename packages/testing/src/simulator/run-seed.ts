import { planFor } from './draw-plan.js';
import { drawFewNodes } from './draw-size.js';
import type { EngineModule, WireCodec } from './engine/core.js';
import type { Coverage } from './engine/coverage.js';
import { runSteps } from './engine/microtasks.js';
import { Violation } from './engine/violation.js';
import { startFaults } from './faults/index.js';
import { heal, livenessPhase } from './liveness.js';
import { minorityPhase } from './minority.js';
import type { Application, Workload, World } from './model.js';
import type { Plan, PlanOverrides } from './plan.js';
import { type Remains, remainsOf } from './recovery/remains.js';
import { successorOf, successorPhases } from './recovery/successor.js';
import { CheckpointMachine } from './workload/checkpoint-machine.js';
import { Clients } from './workload/clients.js';
import { DurableMachine } from './workload/durable-machine.js';
import { Machine } from './workload/machine.js';
import { SimulatedWorld } from './world.js';

export interface SeedOptions {
  readonly engine: EngineModule;
  readonly wire?: WireCodec | null | undefined;
  readonly plan?: PlanOverrides | undefined;
  /** Keeps the readable trace. Default false. */
  readonly trace?: boolean | undefined;
  /** Whether a failed assertion of the engine is a violation. Default true. */
  readonly countAssertions?: boolean | undefined;
  /** Uses one event-loop iteration per step. The trace is the same. Default false. */
  readonly slow?: boolean | undefined;
  /** What runs on the cluster. Default: registers, lists and counters. */
  readonly application?: Application | undefined;
}

export const objects: Application = {
  machine(host, run) {
    const { faults, durableMachines, seed } = host.world.plan;
    if (faults.includes('checkpoints') && (seed + host.number) % 3 > 0) return CheckpointMachine.open(host, run);
    return durableMachines ? new DurableMachine(host, run) : new Machine(host, run);
  },
  workload: (world) => new Clients(world),
};

export interface SeedResult {
  readonly seed: number;
  readonly plan: Plan;
  readonly violation: { readonly invariant: string; readonly message: string; readonly at: number } | null;
  /** Why the run does not count; null when it does. */
  readonly rejected: string | null;
  readonly steps: number;
  readonly virtualMs: number;
  readonly calls: number;
  readonly coverage: Coverage;
  /** Equal for equal runs. */
  readonly traceHash: string;
  readonly trace: readonly string[];
}

/** They test the engine alone, and an application's oracles would take a clone's state machine for a member's. */
const addressFaults = ['moves', 'copies'];

/** Runs one seed and checks it. */
export async function runSeed(seed: number, options: SeedOptions): Promise<SeedResult> {
  // An application's own work makes a large cluster too slow for its tests, unless it asks for one.
  const nodes = options.plan?.nodes ?? (options.application && drawFewNodes(seed));
  const without = [...(options.plan?.without ?? []), ...(options.application === undefined ? [] : addressFaults)];
  const plan = planFor(seed, { ...options.plan, nodes, without });
  const { engine, wire = null, trace = false, countAssertions = true, slow, application = objects } = options;
  const world = new SimulatedWorld(seed, plan, { engine, wire, countAssertions, verbose: trace, application });
  const clients = application.workload(world);
  const disaster: Disaster = { remains: null };
  const violation = await runAndCheck(world, clients, phases(world, clients, disaster), slow);
  const { coverage, steps, now } = world;
  const { hash, lines } = world.trace;
  const rejected = violation === null ? shortfall(world, clients) : null;
  const counts = { steps, virtualMs: now, calls: clients.calls };
  const result = { seed, plan, violation, rejected, ...counts, coverage, traceHash: hash, trace: lines };
  return violation !== null || disaster.remains === null
    ? result
    : withSuccessor(result, world, disaster.remains, slow);
}

/** What the cluster would leave behind if it were lost at the end of its safety phase. */
interface Disaster {
  remains: Remains | null;
}

/** Runs the cluster that is made from the remains, as a continuation of the seed. */
async function withSuccessor(first: SeedResult, old: World, remains: Remains, slow?: boolean): Promise<SeedResult> {
  const world = successorOf(old, remains);
  const clients = world.options.application.workload(world);
  const found = await runAndCheck(world, clients, successorPhases(world, clients, remains), slow);
  return {
    ...first,
    violation: found && { ...found, message: `after the recovery: ${found.message}`, at: old.now + found.at },
    rejected: found === null ? first.rejected : null,
    steps: first.steps + world.steps,
    virtualMs: first.virtualMs + world.now,
    calls: first.calls + clients.calls,
    traceHash: first.traceHash + world.trace.hash,
    trace: [...first.trace, ...world.trace.lines],
  };
}

/** Runs the steps, then checks the clients' histories. Returns the violation, or null. */
export async function runAndCheck(
  world: World,
  clients: Workload,
  steps: Generator<void, void>,
  slow?: boolean,
): Promise<SeedResult['violation']> {
  const onRejection = (reason: unknown): void => {
    world.violate('no unhandled rejection', reason instanceof Error ? String(reason.stack) : String(reason));
  };
  process.on('unhandledRejection', onRejection);
  try {
    await runSteps(steps, slow);
    const explanation = await clients.verdict();
    if (explanation !== null) throw new Violation('linearizable', explanation, world.now);
    return null;
  } catch (error) {
    return resultOf(error, world);
  } finally {
    process.off('unhandledRejection', onRejection);
  }
}

function* phases(world: World, clients: Workload, disaster: Disaster): Generator<void, void> {
  const { plan } = world;
  world.network.behaviour.encoded = plan.encoded;
  world.burst = (count, on) => clients.burst(count, on);
  for (const host of world.hosts) host.startLater(host.rng.scaled(1, 2_000));
  clients.start();
  startFaults(world);
  yield* world.runUntil(plan.safetyMs);
  disaster.remains = remainsOf(world);
  if (!plan.beyondBudget && plan.faults.includes('lost-minority')) yield* minorityPhase(world, clients);
  heal(world);
  if (plan.beyondBudget) yield* checkBeyondBudget(world, clients);
  else yield* livenessPhase(world, clients);
}

/** Beyond the budget, the cluster may be unavailable. It must stay safe, and every call must settle. */
function* checkBeyondBudget(world: World, clients: Workload): Generator<void, void> {
  yield* world.runUntil(world.now + 30_000);
  clients.stop();
  yield* world.runUntil(world.now + 15_000);
  if (clients.pending > 0) throw new Violation('calls settle', `${clients.pending} calls never settled`, world.now);
}

function resultOf(error: unknown, world: World): SeedResult['violation'] {
  if (error instanceof Violation) return { invariant: error.invariant, message: error.message, at: error.at };
  const message = error instanceof Error ? String(error.stack) : String(error);
  return { invariant: 'simulator', message, at: world.now };
}

/** Why the run does not count as a seed: too little time, too few calls or leader changes. Null if it counts. */
function shortfall(world: World, clients: Workload): string | null {
  if (world.plan.safetyMs < 600_000) return 'less than 10 virtual minutes';
  if (world.plan.beyondBudget) return world.coverage.beyondBudget > 0 ? null : 'never beyond the budget';
  const done = world.coverage.ok + world.coverage.reads;
  if (clients.calls < 500) return `${clients.calls} client operations`;
  if (done < 100) return `${done} client operations succeeded`;
  if (world.coverage.leaderChanges < 3 && world.hosts.length > 1) {
    return `${world.coverage.leaderChanges} leader changes`;
  }
  if (world.coverage.elections < 3) return `${world.coverage.elections} elections`;
  return null;
}
