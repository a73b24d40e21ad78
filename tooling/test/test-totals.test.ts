import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { runCaptured } from '../processes/command.mjs';
import { isProcessTest, processTests } from '../scripts/lib/process-tests.mjs';
import { runWithRerun } from '../scripts/lib/rerun.mjs';
import { type Report, readReport, summaryOf, type TestResult, totalsOf } from '../scripts/lib/test-totals.mjs';
import { root } from '../scripts/lib/workspace.mjs';

const result = (status: TestResult['status'], name: string, file = 'a'): TestResult => ({ file, name, status });
const report = (tests: TestResult[], errors: string[] = []): Report => ({ tests, errors });

/** The summary of a CI run whose attempts end like this. Tests named `process…` may be rerun. */
async function ci(...attempts: Report[]): Promise<{ lines: string[]; runs: string[][] }> {
  const runs: string[][] = [];
  const final = await runWithRerun(
    async (files) => {
      const attempt = attempts[runs.push(files) - 1]!;
      return { code: totalsOf(attempt).failed === 0 ? 0 : 1, report: attempt };
    },
    ({ name }) => name.startsWith('process'),
  );
  return { lines: summaryOf(final).split('\n'), runs };
}

describe('CI', () => {
  const failing = report([result('failed', 'process')]);
  const passing = report([result('passed', 'process')]);

  test('counts and names a test of real processes that passes when rerun, and ends with the totals', async () => {
    const first = report([result('failed', 'process'), result('passed', 'unit', 'b'), result('skipped', 'other', 'b')]);
    expect(await ci(first, passing)).toEqual({
      lines: ['flaky: a > process', '1 flaky (failed, then passed when rerun)', '2 passed, 0 failed, 1 skipped'],
      runs: [[], ['a']],
    });
  });

  test('reruns once', async () => {
    const { lines, runs } = await ci(failing, failing, passing);
    expect(runs).toHaveLength(2);
    expect(lines.at(-1)).toBe('0 passed, 1 failed');
  });

  test('reruns no other test, also not with a test of real processes in its file', async () => {
    const { lines, runs } = await ci(report([result('failed', 'unit'), result('failed', 'process')]), passing);
    expect(runs).toHaveLength(1);
    expect(lines.at(-1)).toBe('0 passed, 2 failed');
  });

  test('does not rerun when many files fail', async () => {
    const { runs } = await ci(report(Array.from({ length: 13 }, (_, i) => result('failed', 'process', `${i}`))));
    expect(runs).toHaveLength(1);
  });

  test('counts the tests of a suite whose setup passes when rerun', async () => {
    const first = report([{ ...result('failed', 'process setup'), isHook: true }, result('skipped', 'process')]);
    expect((await ci(first, passing)).lines).toEqual([
      'flaky: a > process setup',
      expect.any(String),
      '1 passed, 0 failed',
    ]);
  });

  test.each([
    ['is skipped', report([result('skipped', 'process')])],
    ['does not run', report([])],
  ])('keeps the failure of a test that %s in the rerun', async (_, second) => {
    expect((await ci(failing, second)).lines.at(-1)).toBe('0 passed, 1 failed');
  });

  test.each([
    ['when all tests pass', [{ ...passing, errors: ['unhandled'] }]],
    ['before a rerun that passes', [{ ...failing, errors: ['unhandled'] }, passing]],
    ['in a rerun that passes', [failing, { ...passing, errors: ['unhandled'] }]],
  ])('fails for an unhandled error %s', async (_, attempts) => {
    expect((await ci(...attempts)).lines.at(-1)).toBe('1 passed, 1 failed');
  });

  test('fails when the run leaves no report, or exits with a code that no test explains', async () => {
    expect(totalsOf(readReport(join(root, 'no-such-report'))).failed).toBe(1);
    expect(totalsOf(await runWithRerun(async () => ({ code: 1, report: passing }), isProcessTest)).failed).toBe(1);
  });
});

test('the report of a real run has its unhandled rejections, retries, and failures outside of tests', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-report-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const tests = `let attempts = 0;
    test('leaks', async () => { Promise.reject(new Error('leaked')); await new Promise((done) => setTimeout(done, 20)); });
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
    '2 passed, 4 failed, 1 skipped',
    'failed: a.test.mjs > suite > (setup or teardown)',
    'failed: b.test.mjs > (setup or teardown)',
    'failed: passed only by its own retry: a.test.mjs > retries',
    'failed: unhandled error in a.test.mjs: leaked',
  ]);
});

describe('the list of tests of real processes', () => {
  /** Whether a file starts processes, by itself or through what it imports by a relative path. */
  function startsProcesses(file: string, seen = new Set<string>()): boolean {
    if (seen.has(file) || !existsSync(file)) return false;
    seen.add(file);
    const text = readFileSync(file, 'utf8');
    if (/'node:child_process'|\bstorageKillTest\(/.test(text)) return true;
    const imports = [...text.matchAll(/from '(\.[^']+)'/g)].map(([, path]) => path!.replace(/\.js$/, '.ts'));
    return imports.some((path) => startsProcesses(join(dirname(file), path), seen));
  }

  test('has only files that start processes', () => {
    expect(Object.keys(processTests).filter((file) => !startsProcesses(join(root, file)))).toEqual([]);
    expect(startsProcesses(join(root, 'tooling/test/node-version.test.ts'))).toBe(false);
  });

  test("has the kill test of an embedded store, and not the store's other tests", () => {
    const file = 'packages/storage-sqlite/test/conformance.test.ts';
    expect(isProcessTest({ file, name: 'sqliteStorage: killed while it writes > loses nothing' })).toBe(true);
    expect(isProcessTest({ file, name: 'sqliteStorage > keeps keys in order' })).toBe(false);
  });
});
