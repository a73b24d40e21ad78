import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runCaptured } from '../processes/command.mjs';
import {
  type Report,
  readReport,
  slowestFiles,
  summaryOf,
  type TestResult,
  totalsOf,
  withRerun,
} from '../scripts/lib/test-totals.mjs';
import { root } from '../scripts/lib/workspace.mjs';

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

test('the report of a real run has its unhandled rejections, retries, and failures outside of tests', {
  tags: ['variant'],
}, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-report-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const tests = `let attempts = 0;
    test('leaks', async () => { Promise.reject(new Error('leaked')); await new Promise((done) => setTimeout(done, 20)); });
    test('fails', () => { throw new Error('no leader'); });
    test('retries', { retry: 1 }, () => expect(attempts++).toBe(1));
    describe('suite', () => { beforeAll(() => { throw new Error('no server'); }); test('needs it', () => {}); });`;
  writeFileSync(join(folder, 'a.test.mjs'), tests);
  writeFileSync(join(folder, 'b.test.mjs'), "throw new Error('cannot load');");
  const reporter = join(root, 'tooling/scripts/lib/test-reporter.mjs');
  const args = [join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--globals', `--reporter=${reporter}`];
  const file = join(folder, 'report.json');
  await runCaptured({ file: process.execPath, args, cwd: folder, env: { RAFT_TEST_REPORT: file } });
  expect(summaryOf(readReport(file)).split('\n').sort()).toEqual([
    '0 flaky (failed, then passed when rerun)',
    '2 passed, 5 failed, 1 skipped',
    'failed: a.test.mjs > fails: no leader',
    'failed: a.test.mjs > suite > (setup or teardown)',
    'failed: b.test.mjs > (setup or teardown)',
    'failed: passed only by its own retry: a.test.mjs > retries',
    'failed: unhandled error in a.test.mjs: leaked',
  ]);
});

test('the slowest files come first, of all sets', () => {
  const timed = (times) => ({
    ...report([]),
    files: Object.entries(times).map(([file, seconds]) => ({ file, seconds })),
  });
  const rerun = withRerun(timed({ a: 3, b: 5, c: 1 }), report([]));
  expect(slowestFiles([rerun, timed({ d: 7 }), readReport('no-such-report')], 2)).toEqual(['    7 s  d', '    5 s  b']);
});
