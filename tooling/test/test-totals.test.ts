import { expect, test } from 'vitest';
import {
  type Report,
  readReport,
  summaryOf,
  type TestResult,
  totalsOf,
  withOtherNode,
  withRerun,
} from '../scripts/lib/test-totals.mjs';

const result = (status: TestResult['status'], name: string, file = 'a'): TestResult => ({ file, name, status });
const report = (tests: TestResult[], errors: string[] = []): Report => ({ tests, errors });

const failing = report([result('failed', 'x')]);
const passing = report([result('passed', 'x')]);
const failedHook = report([{ ...result('failed', 'setup'), isHook: true }, result('skipped', 'x')]);

test('a test that passes when rerun is named as flaky, above the totals', () => {
  const first = report([result('failed', 'x'), result('passed', 'y', 'b'), result('skipped', 'z', 'b')]);
  expect(summaryOf(withRerun(first, passing))).toBe(
    'flaky: a > x\n1 flaky (failed, then passed when rerun)\n2 passed, 0 failed, 1 skipped',
  );
});

test.each([
  ['fails again', failing, failing, { passed: 0, failed: 1 }],
  ['is skipped', failing, report([result('skipped', 'x')]), { passed: 0, failed: 1 }],
  ['does not run', failing, report([]), { passed: 0, failed: 1 }],
  ['leaves no report', failing, readReport('no-such-report'), { passed: 0, failed: 2 }],
  ['gets past its setup', failedHook, passing, { passed: 1, failed: 0 }],
  ['follows an unhandled error', { ...failing, errors: ['unhandled'] }, passing, { passed: 1, failed: 1 }],
  ['has an unhandled error', failing, { ...passing, errors: ['unhandled'] }, { passed: 1, failed: 1 }],
])('the totals are true when a rerun %s', (_, first, second, totals) => {
  expect(totalsOf(withRerun(first, second))).toMatchObject(totals);
});

test('a run on another Node adds its failures, and no passed test', () => {
  expect(totalsOf(withOtherNode(passing, passing, 'Node 24'))).toMatchObject({ passed: 1, failed: 0 });
  expect(summaryOf(withOtherNode(passing, failing, 'Node 24'))).toMatch(/^failed: on Node 24: a > x\n.*1 failed$/s);
  expect(totalsOf(withOtherNode(passing, readReport('no-such-report'), 'Node 24')).failed).toBe(1);
});
