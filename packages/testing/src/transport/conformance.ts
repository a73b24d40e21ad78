import { definedOnly } from '../kit/defined-only.js';
import { type LeftOut, reportLeftOut } from '../kit/left-out.js';
import { checkRule } from '../kit/rule.js';
import { defaultPatienceMs } from '../kit/waiting.js';
import { itWhereAvailable, nodeTestRunner, type TestRunner } from '../storage/runner.js';
import { atMostOnceCases } from './cases/at-most-once.js';
import type { Case } from './cases/case.js';
import { deadConnectionCases } from './cases/dead-connections.js';
import { deliveryCases } from './cases/delivery.js';
import { flushCases } from './cases/flush.js';
import { hostileCases } from './cases/hostile.js';
import { identityCases } from './cases/identity.js';
import { lifecycleCases } from './cases/lifecycle.js';
import { limitCases } from './cases/limits.js';
import { optionalCases } from './cases/optional.js';
import { pressureCases } from './cases/pressure.js';
import { reachabilityCases } from './cases/reachability.js';
import { secretCases } from './cases/secret.js';
import { tlsCases } from './cases/tls.js';
import type { Need, TransportCapabilities, TransportConformance } from './fixture.js';
import { TestCluster } from './test-cluster.js';

const groups: Readonly<Record<string, readonly Case[]>> = {
  delivery: deliveryCases,
  'at most once': atMostOnceCases,
  identity: identityCases,
  reachability: reachabilityCases,
  'dead connections': deadConnectionCases,
  pressure: pressureCases,
  limits: limitCases,
  lifecycle: lifecycleCases,
  'optional members': optionalCases,
  flush: flushCases,
  'hostile bytes': hostileCases,
  TLS: tlsCases,
  'cluster secret': secretCases,
};

const everything: Required<TransportCapabilities> = {
  tcp: true,
  connections: true,
  handshake: true,
  ownIdRefused: true,
  lanes: true,
  messageLimit: true,
  clusterSecret: true,
  completeFlush: true,
};

/**
 * Defines the tests that every `Transport` passes. It lists the checks that it leaves out as skipped tests.
 *
 *     import { describe, it } from 'vitest';
 *
 *     const create = ({ port, maxMessageBytes }) => tcpTransport({ host: '127.0.0.1', port, maxMessageBytes });
 *     transportConformance({ name: 'tcp', setup: () => ({ create }) }, { describe, it });
 */
export function transportConformance(options: TransportConformance, runner: TestRunner = nodeTestRunner): void {
  const { describe } = runner;
  const timeoutMs = 60_000 + 2 * (options.patienceMs ?? defaultPatienceMs);
  const capabilities: Readonly<Record<Need, boolean>> = {
    ...everything,
    ...definedOnly(options.capabilities),
    certificates: options.certificates !== undefined,
  };
  describe(`${options.name} conforms to the transport contract`, () => {
    for (const [group, cases] of Object.entries(groups)) {
      const applicable = cases.filter(({ needs = [] }) => needs.every((capability) => capabilities[capability]));
      if (applicable.length === 0) continue;
      describe(group, () => {
        for (const test of applicable) {
          const { name, missing } = test;
          const run = () => runCase(test, options);
          itWhereAvailable(runner, { name, missing: missing?.(), run, timeoutMs });
        }
      });
    }
    reportLeftOut(runner, () => leftOutBy(capabilities));
  });
}

function leftOutBy(capabilities: Readonly<Record<Need, boolean>>): LeftOut[] {
  const remedyFor = (need: Need) =>
    need === 'certificates' ? 'set the option certificates' : `turn on capabilities.${need}`;
  return Object.entries(groups).flatMap(([group, cases]) =>
    cases.flatMap(({ name, needs = [] }) => {
      const unmet = needs.filter((need) => !capabilities[need]);
      return unmet.length === 0 ? [] : [{ check: `${group}: ${name}`, remedy: unmet.map(remedyFor).join(', and ') }];
    }),
  );
}

async function runCase(test: Case, options: TransportConformance): Promise<void> {
  const cluster = new TestCluster(await options.setup(), options);
  await checkRule(
    test.name,
    () => test.run(cluster),
    () => cluster.close(),
  );
}
