import { formationOf } from '../disk/records.js';
import { planFor } from '../draw-plan.js';
import type { EngineModule, WireCodec } from '../engine/core.js';
import { inspect } from '../engine/inspect.js';
import { Violation } from '../engine/violation.js';
import { faultKinds } from '../faults/index.js';
import { contextOf } from '../faults/kind.js';
import { heal, livenessPhase } from '../liveness.js';
import type { Host, World } from '../model.js';
import { objects, runAndCheck, type SeedResult } from '../run-seed.js';
import { SimulatedWorld } from '../world.js';
import { Registry } from './registry.js';

export interface FormationOptions {
  readonly engine: EngineModule;
  readonly wire?: WireCodec | null | undefined;
  /** Keeps the readable trace. Default false. */
  readonly trace?: boolean | undefined;
}

export interface FormationResult {
  readonly seed: number;
  readonly violation: SeedResult['violation'];
  /** The cluster formed before the faults ended. */
  readonly formedEarly: boolean;
  /** How often a node abandoned an accepted set of initial members because it could no longer bootstrap. */
  readonly changedMinds: number;
  /** Two different proposals were accepted at the same time, by different nodes. */
  readonly wasSplit: boolean;
  readonly crashes: number;
  readonly steps: number;
  readonly traceHash: string;
  readonly trace: readonly string[];
}

const founders = 5;
/** All network faults, slow disks, and crashes around each write and message. */
const faults = [
  'delays',
  'drops',
  'duplicates',
  'reordering',
  'replays',
  'partitions',
  'resets',
  'links',
  'slow-disks',
  'boundary-crashes',
];
/** Every node must be a member within this many virtual milliseconds after the faults end. */
const boundMs = 120_000;

/**
 * Simulates a bootstrap through discovery. Five initial members are expected; six nodes start in any order, see
 * different registrations, and crash. At most one cluster may form. Once the faults end, there must be one, with all
 * six nodes.
 */
export async function runFormation(seed: number, options: FormationOptions): Promise<FormationResult> {
  const { engine, wire = null, trace = false } = options;
  const drawn = planFor(seed, { nodes: founders, without: [...faultKinds.map(({ name }) => name), 'moves', 'copies'] });
  const plan = { ...drawn, spares: 1, safetyMs: 60_000 };
  const settings = { engine, wire, countAssertions: true, verbose: trace, application: objects };
  const world = new SimulatedWorld(seed, plan, {
    ...settings,
    discovery: (host, run) => registry.discovery(host, run),
  });
  const registry: Registry = new Registry(world);
  const clients = objects.workload(world);
  const acceptances = new Acceptances(world.hosts);
  let formedEarly = false;
  function* steps(): Generator<void, void> {
    const rng = world.rng.stream('formation');
    world.network.behaviour.encoded = plan.encoded;
    registry.disturb();
    for (const host of world.hosts) host.startLater(rng.scaled(1, rng.chance(0.2) ? 120_000 : 20_000));
    for (const kind of faultKinds) {
      if (faults.includes(kind.name) && rng.chance(0.5)) kind.start(contextOf(world, kind.name));
    }
    const { every, victim } = contextOf(world, 'early crashes');
    every(rng.scaled(1_000, 30_000), () => {
      const host = victim();
      host?.crash('at once');
      host?.startLater(rng.scaled(20, 30_000));
    });
    every(rng.scaled(500, 10_000), () => victim()?.armCrash(['afterWrite', 'afterSync', 'afterSend'], rng.int(0, 10)));
    // Makes a proposal or its acceptance reach only some nodes.
    every(rng.scaled(100, 5_000), () => {
      const [from, to] = rng.shuffle(world.hosts.map(({ id }) => id));
      world.network.filter(from!, to!, 'formation', rng.scaled(50, 20_000));
    });
    every(20, () => acceptances.look());
    clients.start();
    yield* world.runUntil(plan.safetyMs);
    formedEarly = world.founding !== null;
    registry.calm();
    heal(world);
    yield* untilComplete(world);
    yield* livenessPhase(world, clients);
  }
  const violation = await runAndCheck(world, clients, steps());
  const { hash, lines } = world.trace;
  const { changedMinds, wasSplit } = acceptances;
  const counts = { crashes: world.coverage.crashes, steps: world.steps, traceHash: hash, trace: lines };
  return { seed, violation, formedEarly, changedMinds, wasSplit, ...counts };
}

/** Waits until all nodes are members of one cluster, including those too late for the bootstrap. */
function* untilComplete(world: World): Generator<void, void> {
  const deadline = world.now + boundMs;
  for (;;) {
    yield* world.runUntil(world.now + 250);
    const { leader } = world;
    const { members = [] } = leader === null ? {} : inspect(leader.run!.node)!.replica.log.configuration;
    if (members.length === world.hosts.length) return;
    if (world.now < deadline) continue;
    const states = world.hosts.map(({ id, run }) => `${id}: ${run?.node.why() ?? 'down'}`).join('\n  ');
    throw new Violation(
      'liveness',
      `after ${boundMs} ms without faults there are ${members.length} members\n  ${states}`,
      world.now,
    );
  }
}

/** Tracks the accepted proposals on the nodes' disks, to show that the runs reached the hard cases. */
class Acceptances {
  changedMinds = 0;
  wasSplit = false;
  private readonly accepted = new Map<Host, string>();

  constructor(private readonly hosts: readonly Host[]) {}

  look(): void {
    for (const host of this.hosts) {
      const proposal = formationOf(host.disk.durably('f'));
      const before = this.accepted.get(host);
      if (before !== undefined && before !== proposal?.id) this.changedMinds++;
      if (proposal === null || proposal.members.length === 0) this.accepted.delete(host);
      else this.accepted.set(host, proposal.id);
    }
    this.wasSplit ||= new Set(this.accepted.values()).size > 1;
  }
}
