import * as core from '@raft/core';
import { describe, expect, it } from 'vitest';
import { planFor } from '../../src/simulator/draw-plan.js';
import type { EngineModule } from '../../src/simulator/engine/core.js';
import { CloneChecker } from '../../src/simulator/invariants/clones.js';
import { Connections } from '../../src/simulator/network/connections.js';
import { objects, runSeed } from '../../src/simulator/run-seed.js';

const planWith = (fault: string) => ({ only: [fault], nodes: 3, safetyMs: 40_000 });

/** An engine whose transports are changed by `plant`. */
function engineWith(plant: (transport: core.Transport) => void): EngineModule {
  class PlantedNode<C, R, Q, A> extends core.RaftNode<C, R, Q, A> {
    constructor(options: core.RaftNodeOptions<C, R, Q, A>) {
      plant(options.transport);
      super(options);
    }
  }
  return { ...core, RaftNode: PlantedNode };
}

describe('moves', { tags: ['variant'], timeout: 60_000 }, () => {
  it('are followed by the members', async () => {
    const { violation, coverage } = await runSeed(2, { engine: core, plan: planWith('moves') });
    expect(violation).toBeNull();
    expect(coverage.moves).toBeGreaterThan(0);
  });

  it('catch an engine that never dials a second address', async () => {
    const engine = engineWith((transport) => {
      const addPeer = transport.addPeer.bind(transport);
      transport.addPeer = (peer) => addPeer({ ...peer, address: peer.id });
    });
    const { violation } = await runSeed(2, { engine, plan: planWith('moves') });
    expect(violation?.invariant).toBe('liveness');
  });
});

describe('copies', { tags: ['variant'], timeout: 60_000 }, () => {
  it('do not harm the members, although a test system commits writes of its own', async () => {
    const { violation, coverage } = await runSeed(15, { engine: core, plan: planWith('copies') });
    expect(violation).toBeNull();
    expect(coverage.cloneWrites).toBeGreaterThan(0);
  });

  it('catch an engine that responds to whichever process has called', async () => {
    const engine = engineWith((transport) => {
      const start = transport.start.bind(transport);
      transport.start = (context) =>
        start({
          ...context,
          onMessage(from, message) {
            transport.removePeer(from.id);
            context.onMessage(from, message);
          },
        });
    });
    const { violation } = await runSeed(2, { engine, plan: planWith('copies') });
    expect(violation?.invariant).toBe('copies are kept out');
  });
});

it("a member may apply any command but a clone's", () => {
  const violations = [];
  const checker = new CloneChecker({ violate: (_, message) => violations.push(message) });
  const id = checker.newCommandId();
  for (const command of [1, id]) checker.applied({ id: 'n1' }, command);
  expect(violations).toEqual([`n1 applies the command ${id} of a clone`]);
});

it('a handshake closes both connections with the other process of that id', () => {
  const events = [];
  const endpoint = (id: string, name = id) => ({
    host: { id, name, post: (_run, _delayMs, action) => action() },
    context: { onReachable: (peer) => events.push(`${name} reaches ${peer}`) },
  });
  const [a, b, clone] = [endpoint('a'), endpoint('b'), endpoint('b', 'clone')];
  const connections = new Connections((from, to) => events.push(`${from.host.name} loses ${to.host.name}`));
  connections.carried(a, b);
  connections.carried(b, a);
  connections.carried(b, a);
  connections.carried(clone, a);
  expect(events).toEqual(['a reaches b', 'b reaches a', 'clone reaches a', 'b loses a', 'a loses b']);
});

it('only a seed with moves has the fault registry, and never together with joins', () => {
  const plans = Array.from({ length: 200 }, (_, seed) => planFor(seed).faults);
  const withRegistry = plans.filter((faults) => faults.includes('registry'));
  expect(withRegistry.length).toBeGreaterThan(0);
  expect(withRegistry.filter((faults) => !faults.includes('moves') || faults.includes('joins'))).toEqual([]);
});

it('an application meets neither moves nor copies', { tags: ['variant'] }, async () => {
  const given = { only: ['moves', 'copies', 'drops'], safetyMs: 0 };
  const { plan } = await runSeed(1, { engine: core, application: objects, plan: given });
  expect(plan.faults).toEqual(['drops']);
});
