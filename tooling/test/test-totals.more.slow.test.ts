import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runCaptured } from '../processes/command.mjs';
import { readReport, summaryOf } from '../scripts/lib/test-totals.mjs';
import { root } from '../scripts/lib/workspace.mjs';

test('the report of a real run has its unhandled rejections, retries, and failures outside of tests', async () => {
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
