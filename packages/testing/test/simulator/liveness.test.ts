import * as engine from '@raft/core';
import { expect, it } from 'vitest';
import { planFor } from '../../src/simulator/draw-plan.js';
import { inspect } from '../../src/simulator/engine/inspect.js';
import { heal, livenessPhase, membersOf } from '../../src/simulator/liveness.js';
import { objects, runAndCheck } from '../../src/simulator/run-seed.js';
import { SimulatedWorld } from '../../src/simulator/world.js';

/** Runs the liveness phase after one of three founders has left. Its final calls begin after 5 s, and take 12 s. */
async function afterLeave(prepare) {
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
    prepare({ world, leaver });
    yield* livenessPhase(world, clients);
  }

  return { violation: await runAndCheck(world, clients, steps()), world, leaver };
}

it('a node that rejoins during the final calls gets the time to become a voter', async () => {
  // A learner is promoted after 10 s.
  const { violation, world, leaver } = await afterLeave(({ leaver }) => leaver.startLater(10_000));
  expect(violation).toBeNull();
  expect(inspect(world.leader.run.node).replica.configuration.voters).toContain(leaver.id);
});

it('a cluster that has no leader at the last check gets no more time', async () => {
  const { violation } = await afterLeave(({ world }) => {
    world.schedule(15_000, () => {
      for (const host of membersOf(world)) {
        host.crash('for the test');
        host.startLater(10_000);
      }
    });
  });
  expect(violation).toMatchObject({ invariant: 'liveness', message: expect.stringContaining('at the end') });
});
