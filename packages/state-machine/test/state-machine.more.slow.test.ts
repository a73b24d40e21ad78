import fc from 'fast-check';
import { expect, it } from 'vitest';
import { entry, initial, run, stepper, steps } from './state-machine-setup.js';

/** With the order of maps and sets, which `toEqual` ignores. */
const ordered = (state) => ({ ...state, map: [...state.map], set: [...state.set] });

it('a command does what it would do to plain objects; one that throws, and any query, leaves no trace', () => {
  const script = fc.record({ numbers: fc.array(fc.nat(steps.length - 1), { maxLength: 5 }), fails: fc.boolean() });
  const property = fc.property(fc.array(script, { maxLength: 6 }), (scripts) => {
    const { stateMachine } = stepper.create();
    const model = initial();
    for (const one of scripts) {
      void stateMachine.query({ type: 'run', payload: { ...one, fails: false } });
      if (one.fails) expect(() => stateMachine.apply(entry('run', one))).toThrow('no');
      else {
        void stateMachine.apply(entry('run', one));
        run(model, one);
      }
      expect(ordered(stateMachine.query({ type: 'all' }))).toStrictEqual(ordered(model));
    }
  });
  fc.assert(property, { seed: 1, numRuns: 400 });
});
