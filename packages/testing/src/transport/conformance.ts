import { itWhereAvailable, nodeTestRunner, type TestRunner } from '../storage/runner.js';
import type { Case } from './cases/case.js';
import { deadConnectionCases } from './cases/dead-connections.js';
import { deliveryCases } from './cases/delivery.js';
import { hostileCases } from './cases/hostile.js';
import { identityCases } from './cases/identity.js';
import { lifecycleCases } from './cases/lifecycle.js';
import { limitCases } from './cases/limits.js';
import { pressureCases } from './cases/pressure.js';
import { reachabilityCases } from './cases/reachability.js';
import { secretCases } from './cases/secret.js';
import { tlsCases } from './cases/tls.js';
import type { Need, TransportCapabilities, TransportConformance } from './fixture.js';
import { TestCluster } from './test-cluster.js';

const groups: Readonly<Record<string, readonly Case[]>> = {
  delivery: deliveryCases,
  identity: identityCases,
  reachability: reachabilityCases,
  'dead connections': deadConnectionCases,
  pressure: pressureCases,
  limits: limitCases,
  lifecycle: lifecycleCases,
  'hostile bytes': hostileCases,
  TLS: tlsCases,
  'cluster secret': secretCases,
};

/** Long enough for any case on a busy machine. */
const caseTimeoutMs = 60_000;

const everything: TransportCapabilities = {
  tcp: true,
  connections: true,
  handshake: true,
  ownIdRefused: true,
  lanes: true,
  messageLimit: true,
  clusterSecret: true,
};

/**
 * Defines the tests that every `Transport` passes.
 *
 *     import { describe, it } from 'vitest';
 *
 *     const create = ({ port, maxMessageBytes }) => tcpTransport({ host: '127.0.0.1', port, maxMessageBytes });
 *     transportConformance({ name: 'tcp', setup: () => ({ create }) }, { describe, it });
 */
export function transportConformance(options: TransportConformance, runner: TestRunner = nodeTestRunner): void {
  const { describe } = runner;
  const capabilities: Readonly<Record<Need, boolean>> = {
    ...everything,
    ...options.capabilities,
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
          itWhereAvailable(runner, { name, missing: missing?.(), run, timeoutMs: caseTimeoutMs });
        }
      });
    }
  });
}

async function runCase(test: Case, options: TransportConformance): Promise<void> {
  const cluster = new TestCluster(await options.setup(), options);
  try {
    await test.run(cluster);
  } finally {
    await cluster.close();
  }
}
