import * as engine from '@raft/core';
import { expect, it } from 'vitest';
import { planFor } from '../../src/simulator/draw-plan.js';
import { inspect } from '../../src/simulator/engine/inspect.js';
import { heal, livenessPhase, membersOf } from '../../src/simulator/liveness.js';
import { objects, runAndCheck } from '../../src/simulator/run-seed.js';
import { SimulatedWorld } from '../../src/simulator/world.js';

it('a node that rejoins during the final calls gets the time to become a voter', async () => {
  const plan = planFor(1, { only: ['membership', 'leavers'], nodes: 3 });
  const world = new SimulatedWorld(1, plan, {
    engine,
    wire: null,
    countAssertions: false,
    verbose: false,
    application: objects,
  });
  const clients = objects.workload(world);
  const founders = world.hosts.filter(({ isFounder }) => isFounder);
  const [leaver] = founders;

  function* steps() {
    for (const host of founders) host.startLater(1);
    yield* world.runUntil(30_000);
    heal(world);
    leaver.stopCleanly(true, () => {});
    yield* world.runUntil(40_000);
    expect(membersOf(world)).not.toContain(leaver);
    // The final calls begin after 5 s, and take 12 s. A learner is promoted after 10 s.
    leaver.startLater(10_000);
    yield* livenessPhase(world, clients);
  }

  expect(await runAndCheck(world, clients, steps())).toBeNull();
  expect(inspect(world.leader.run.node).replica.configuration.voters).toContain(leaver.id);
});
