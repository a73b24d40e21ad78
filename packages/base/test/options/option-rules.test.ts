import { callRules } from '@raft/base/internal';
import { expect, it } from 'vitest';

const rules = callRules.call.with({ call: 'lock', rejects: { retries: 'give timeoutMs' } });

it.each([
  [{ timeuot: 1 }, "lock has no option 'timeuot': did you mean 'timeoutMs'?"],
  [{ RETRIES: 0 }, "lock has no option 'RETRIES': give timeoutMs. It takes { timeoutMs, signal }"],
  [{ user: false }, "lock has no option 'user'. It takes { timeoutMs, signal }"],
  [{ constructor: 1 }, "lock has no option 'constructor'"],
  [{ timeoutMs: 1, timeout: 1 }, "did you mean 'timeoutMs'?"],
])('%j throws, each time', (options, message) => {
  for (const _ of [1, 2]) expect(() => rules.check(options)).toThrow(message);
});

it('an unknown name without a value is left out', () => {
  expect(rules.check({ user: undefined, team: null, timeoutMs: 1 })).toEqual({ timeoutMs: 1 });
  expect(() => rules.with({ isStrict: true }).check({ team: null })).toThrow("has no field 'team'");
});

it('a listener checks only a plain object', () => {
  for (const argument of ['SIGTERM', 15, new Event('close')]) expect(rules.ofListener(argument)).toBeUndefined();
  expect(() => rules.ofListener({ timeout: 1 })).toThrow('did you mean');
});

it('valid options are returned without a copy', () => {
  const options = { timeoutMs: 1, limit: 2 };
  expect(callRules.call.with({ types: { limit: { min: 1 } } }).check(options)).toBe(options);
});
