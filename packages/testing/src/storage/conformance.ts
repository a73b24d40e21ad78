import { reportLeftOut } from '../kit/left-out.js';
import { checkRule } from '../kit/rule.js';
import { argumentCases } from './cases/arguments.js';
import { batchCases } from './cases/batches.js';
import { censusCases } from './cases/census.js';
import { concurrencyCases } from './cases/concurrency.js';
import { corruptionCases } from './cases/corruption.js';
import { diskCases } from './cases/disk.js';
import { interruptedWriteCases } from './cases/interrupted-writes.js';
import { lifecycleCases } from './cases/lifecycle.js';
import { maintenanceCases } from './cases/maintenance.js';
import { modelCases } from './cases/model.js';
import { orderCases } from './cases/order.js';
import { outageCases } from './cases/outage.js';
import { ownershipCases } from './cases/ownership.js';
import { placeCases } from './cases/places.js';
import { processCases } from './cases/processes.js';
import { rangeCases } from './cases/ranges.js';
import { sizeCases } from './cases/sizes.js';
import { threadCases } from './cases/threads.js';
import { valueCases } from './cases/values.js';
import { leftOutFor } from './coverage.js';
import { type CaseBody, caseTimeoutMs, type DefineCase, withStore } from './fixture.js';
import { nodeTestRunner, type TestRunner } from './runner.js';
import { defaultTimeoutMs, type StorageSubject } from './subject.js';

const groups: Readonly<Record<string, (test: DefineCase) => void>> = {
  'order of keys': orderCases,
  values: valueCases,
  ranges: rangeCases,
  batches: batchCases,
  'concurrent operations': concurrencyCases,
  'ownership of arrays': ownershipCases,
  'opening and closing': lifecycleCases,
  arguments: argumentCases,
  'random batches': modelCases,
  'optional methods': maintenanceCases,
  sizes: sizeCases,
};

/**
 * Defines the tests that every `Storage` must pass, and those for the subject's capabilities. It lists the checks that it
 * leaves out as skipped tests.
 */
export function storageConformance<Place>(subject: StorageSubject<Place>, runner: TestRunner = nodeTestRunner): void {
  const { capabilities = {}, timeoutMs = defaultTimeoutMs } = subject;
  const test = (name: string, run: CaseBody<Place>): void => {
    runner.it(
      name,
      () => withStore(subject, (context) => checkRule(name, () => run(context))),
      caseTimeoutMs(timeoutMs),
    );
  };
  runner.describe(`${subject.name} conforms to the storage contract`, () => {
    for (const [group, define] of Object.entries(groups)) runner.describe(group, () => define(test));
    runner.describe('places', () => placeCases(runner, subject, timeoutMs));
    const { child, inDirectory, files, layout, tornWrites, outage } = capabilities;
    if (child !== undefined) runner.describe('other processes', () => processCases(test, child));
    if (child !== undefined && capabilities.threads === true) {
      runner.describe('other threads', () => threadCases(test, child));
    }
    if (inDirectory !== undefined) runner.describe('the disk', () => diskCases(runner, inDirectory, timeoutMs));
    if (files !== undefined) runner.describe('damage', () => corruptionCases(runner, subject, files));
    if ((layout ?? tornWrites) !== undefined) runner.describe('census', () => censusCases(runner, subject));
    if (outage !== undefined) {
      runner.describe('an outage', () => {
        outageCases(test, outage);
        interruptedWriteCases(runner, subject, outage, timeoutMs);
      });
    }
    reportLeftOut(runner, () => leftOutFor(subject));
  });
}
