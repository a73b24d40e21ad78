import { type LeftOut, reportLeftOut } from '../kit/left-out.js';
import { checkRule } from '../kit/rule.js';
import { defaultPatienceMs } from '../kit/waiting.js';
import { nodeTestRunner, type TestRunner } from '../storage/runner.js';
import type { Case, Need } from './cases/case.js';
import { outageCases } from './cases/outage.js';
import { pageCases } from './cases/pages.js';
import { registrationCases } from './cases/registration.js';
import { watchCases } from './cases/watching.js';
import type { DiscoveryConformance, DiscoveryPlace } from './options.js';
import { TestRegistry } from './test-registry.js';

const cases: readonly Case[] = [...registrationCases, ...watchCases, ...pageCases, ...outageCases];

/**
 * Defines the tests that every `Discovery` passes. It lists the checks that it leaves out as skipped tests.
 *
 *     import { describe, it } from 'vitest';
 *
 *     const setup = () => {
 *       const registry = new MemoryRegistry();
 *       return { create: () => memoryDiscovery({ registry }) };
 *     };
 *     discoveryConformance({ name: 'memory', setup }, { describe, it });
 */
export function discoveryConformance<Place extends DiscoveryPlace>(
  options: Omit<DiscoveryConformance, 'setup' | 'teardown' | 'outage'> & {
    setup(): Place | Promise<Place>;
    teardown?(place: Place): void | Promise<void>;
    outage?(place: Place): (() => unknown) | Promise<() => unknown>;
  },
  runner?: TestRunner,
): void;
/** The same, for a place without fields of its own. */
export function discoveryConformance(options: DiscoveryConformance, runner?: TestRunner): void;
export function discoveryConformance(options: DiscoveryConformance, runner: TestRunner = nodeTestRunner): void {
  const { describe, it } = runner;
  const { patienceMs = defaultPatienceMs, ttlMs = 0 } = options;
  const timeoutMs = 60_000 + 4 * patienceMs + 2 * ttlMs;
  describe(`${options.name} conforms to the discovery contract`, () => {
    const leftOut: LeftOut[] = [];
    for (const test of cases) {
      const remedy = test.needs && remedyFor(test.needs, options);
      if (remedy === undefined) it(test.name, () => runCase(test, options), timeoutMs);
      else leftOut.push({ check: test.name, remedy });
    }
    reportLeftOut(runner, () => leftOut);
  });
}

/** How to meet the need; undefined if it is met. */
function remedyFor(need: Need, options: DiscoveryConformance): string | undefined {
  if (need === 'outage' || need === 'ttlMs') return options[need] === undefined ? `set the option ${need}` : undefined;
  return options.capabilities?.[need] === false ? `turn on capabilities.${need}` : undefined;
}

async function runCase(test: Case, options: DiscoveryConformance): Promise<void> {
  const place = await options.setup();
  const registry = new TestRegistry(place, options);
  const run = () => test.run(() => registry.start(), registry);
  await checkRule(test.name, run, () => registry.close().finally(() => options.teardown?.(place)));
}
