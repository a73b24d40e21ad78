import { argumentCases } from './cases/arguments.js';
import { batchCases } from './cases/batches.js';
import { censusCases } from './cases/census.js';
import { concurrencyCases } from './cases/concurrency.js';
import { corruptionCases } from './cases/corruption.js';
import { diskCases } from './cases/disk.js';
import { lifecycleCases } from './cases/lifecycle.js';
import { modelCases } from './cases/model.js';
import { orderCases } from './cases/order.js';
import { ownershipCases } from './cases/ownership.js';
import { processCases } from './cases/processes.js';
import { rangeCases } from './cases/ranges.js';
import { threadCases } from './cases/threads.js';
import { valueCases } from './cases/values.js';
import { type DefineCase, withStore } from './fixture.js';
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
};

/** Defines the tests that every `Storage` must pass, and those for the subject's capabilities. */
export function storageConformance<Place>(subject: StorageSubject<Place>, runner: TestRunner = nodeTestRunner): void {
  const { capabilities = {}, timeoutMs = defaultTimeoutMs } = subject;
  runner.describe(`${subject.name} conforms to the storage contract`, () => {
    for (const [group, define] of Object.entries(groups)) {
      runner.describe(group, () => {
        define((name, run) => runner.it(name, () => withStore(subject, run), timeoutMs));
      });
    }
    const { child, inDirectory, files, layout } = capabilities;
    if (child !== undefined) runner.describe('other processes', () => processCases(runner, subject, child));
    if (child !== undefined && capabilities.threads === true) {
      runner.describe('other threads', () => threadCases(runner, subject, child));
    }
    if (inDirectory !== undefined) runner.describe('the disk', () => diskCases(runner, inDirectory, timeoutMs));
    if (files !== undefined) runner.describe('damage', () => corruptionCases(runner, subject, files));
    if (layout !== undefined) runner.describe('census', () => censusCases(runner, subject));
  });
}
