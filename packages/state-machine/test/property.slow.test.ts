import { inspect } from 'node:util';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { rounds } from '../../../tooling/vitest/rounds.ts';
import { machineOf } from './support/machine.ts';
import { scriptOf } from './support/scripts.ts';

const initial = () => ({ a: [], b: new Map(), c: new Set() });
/** Unlike `toEqual`, this tells the order of keys and members. */
const show = (value) => inspect(value, { depth: null, breakLength: Number.POSITIVE_INFINITY });
const steps = fc.array(
  fc.record({
    seed: fc.noBias(fc.nat()),
    kind: fc.noBias(fc.constantFrom('apply', 'apply', 'apply', 'throw', 'unsupported', 'query', 'restore')),
  }),
  { minLength: 30, maxLength: 60 },
);

/** What holds between commands: each path has its own containers, while dates and bytes stay shared. Holes are filled. */
function separated(value) {
  if (typeof value !== 'object' || value === null || value instanceof Date || value instanceof Uint8Array) return value;
  if (value instanceof Map) return new Map([...value].map(separated));
  if (value instanceof Set) return new Set([...value].map(separated));
  if (Array.isArray(value)) return Array.from(value, separated);
  const copy = Object.create(Object.getPrototypeOf(value));
  return Object.assign(copy, Object.fromEntries(Object.entries(value).map(separated)));
}

/** Runs a step that must leave no trace. */
function attempt(machine, kind, script) {
  if (kind === 'query') return void machine.query(script);
  const failing = (state) => {
    script(state);
    if (kind === 'throw') throw new Error('on purpose');
    return new WeakMap();
  };
  expect(() => machine.apply(failing)).toThrow(/on purpose|WeakMap/);
}

it('commands do what they do to plain values, whatever failures, queries and restores come between', async () => {
  const property = fc.asyncProperty(steps, async (list) => {
    let machine = machineOf(initial());
    let model = initial();
    for (const { seed, kind } of list) {
      const script = scriptOf(seed, { objectKeys: true, withoutPrototype: true });
      if (kind === 'restore') machine = await machine.restored();
      else if (kind !== 'apply') attempt(machine, kind, script);
      else {
        expect(show(separated(machine.apply(script)))).toBe(show(separated(script(model))));
        model = separated(model);
      }
      expect(show(separated(machine.state()))).toBe(show(model));
    }
    expect(machine.digest()).toBe(machineOf(model).digest());
  });
  await fc.assert(property, { seed: 1, numRuns: rounds(120) });
});

it('a member that restores a snapshot before each command stays equal to one that applies the log', async () => {
  const property = fc.asyncProperty(steps, async (list) => {
    const applying = machineOf(initial());
    let restoring = machineOf(initial());
    for (const { seed, kind } of list) {
      const script = scriptOf(seed, { byIdentity: true, objectKeys: true, withoutPrototype: true });
      restoring = await restoring.restored();
      if (kind === 'apply' || kind === 'restore') {
        expect(show(applying.apply(script))).toBe(show(restoring.apply(script)));
      } else attempt(applying, kind, script);
      // A snapshot also tells which objects are shared.
      expect([await applying.snapshot(), applying.digest()]).toEqual([await restoring.snapshot(), restoring.digest()]);
    }
  });
  await fc.assert(property, { seed: 2, numRuns: rounds(120) });
});
