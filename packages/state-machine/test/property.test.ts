import { buffer } from 'node:stream/consumers';
import { inspect } from 'node:util';
import { expect, it } from 'vitest';
import { rounds } from '../../../tooling/vitest/rounds.ts';
import { machineOf } from './support/machine.ts';
import { listScriptOf, scriptOf } from './support/scripts.ts';

const isContainer = (value) => typeof value === 'object' && value !== null && !isLeaf(value);
const isLeaf = (value) => value instanceof Date || value instanceof Uint8Array;
const membersOf = (value) =>
  value instanceof Map ? [...value].flat() : value instanceof Set ? [...value] : Object.values(value);
const objectsIn = (value) =>
  isContainer(value) ? [value, ...membersOf(value).flatMap(objectsIn)] : isLeaf(value) ? [value] : [];

/** Unlike `toEqual`, this tells the order of keys, holes, and which objects are the same. */
function show(value) {
  const objects = objectsIn(value);
  const text = inspect(value, {
    depth: null,
    maxArrayLength: null,
    maxStringLength: 3,
    breakLength: Number.POSITIVE_INFINITY,
  });
  return `${text} ${objects.map((one) => objects.indexOf(one))}`;
}

function hasContainerTwice(value) {
  const containers = objectsIn(value).filter(isContainer);
  return new Set(containers).size < containers.length;
}

/** A long text makes its container costly enough for the digest to keep its sum. */
const ballast = 'x'.repeat(1_100);
const initial = () => ({
  a: [ballast, { ballast }, [1, [2]], new Date(0)],
  b: new Map([[ballast, [ballast, {}]]]),
  c: new Set([ballast]),
});
const steps = 30;
const handlerOf = (seed) =>
  seed % 3 === 0 ? listScriptOf(seed) : scriptOf(seed, { byIdentity: true, objectKeys: true, withoutPrototype: true });

/** Plain values have no rollback, so each model is built again from the handlers that were accepted. */
function modelOf(handlers) {
  const model = initial();
  for (const handler of handlers) handler(model);
  return model;
}

it('random handlers do what they do to plain values, across failures and restores, or store an object twice', async () => {
  const outcomes = { accepted: 0, rejected: 0 };
  for (let seed = 0; seed < rounds(30); seed++) {
    let machine = machineOf(initial());
    const accepted = [];
    for (let step = 0; step < steps; step++) {
      const handler = handlerOf(seed * 1_000 + step);
      const model = modelOf(accepted);
      const result = handler(model);
      if (step % 4 === 0) machine = await machine.restored();
      expect(show(machine.query(handler))).toBe(show(result));
      expect(() => machine.apply((state) => [handler(state), new WeakMap()])).toThrow();
      if (hasContainerTwice(model)) {
        expect(() => machine.apply(handler)).toThrow('is the same object as');
        outcomes.rejected++;
      } else {
        expect(show(machine.apply(handler))).toBe(show(result));
        accepted.push(handler);
        outcomes.accepted++;
      }
      expect(show(machine.state())).toBe(show(modelOf(accepted)));
    }
  }
  expect(outcomes.rejected).toBeGreaterThan(0);
  expect(outcomes.accepted).toBeGreaterThan(outcomes.rejected);
});

function applyUnlessRejected(machine, handler) {
  try {
    machine.apply(handler);
  } catch (error) {
    expect(error.message).toContain('is the same object as');
  }
}

it('the running digest equals one that is computed afresh, also after a restore', async () => {
  for (let seed = 100; seed < 100 + rounds(30); seed++) {
    let machine = machineOf({ ...initial(), long: Array.from({ length: 70 }, (_, n) => (n % 9 === 0 ? [n] : n)) });
    for (let step = 0; step < steps; step++) {
      applyUnlessRejected(machine, handlerOf(seed * 1_000 + step));
      if (step % 7 === 0) machine = await machine.restored();
      expect(machine.digest()).toBe(machineOf(machine.state()).digest());
    }
  }
});

it('a snapshot has the state of its call, whatever commands run while it is read', async () => {
  for (let seed = 200; seed < 200 + rounds(30); seed++) {
    // The text fills a part, so that the snapshot can pause within the state.
    const machine = machineOf({ ...initial(), b: new Map([['x'.repeat(40_000), [{}]]]) });
    let step = 0;
    const run = (count) => {
      for (const end = step + count; step < end; step++) applyUnlessRejected(machine, handlerOf(seed * 1_000 + step));
    };
    run(10);
    const expected = [show(machine.state()), machine.digest()];
    async function* interrupted(parts) {
      run(3);
      for await (const part of parts) {
        yield part;
        run(5);
      }
    }
    const restored = await machine.restored(await buffer(interrupted(machine.stateMachine.snapshot())));
    expect([show(restored.state()), restored.digest()]).toEqual(expected);
  }
});
