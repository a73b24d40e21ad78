import { spawn } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * Runs one package's tests and counts the results. The services that they need must be available.
 * @param {string} root
 * @param {string} project its folder
 * @param {string[]} filters
 * @param {Record<string, string>} environment
 */
export async function vitest(root, project, filters, environment) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-verify-'));
  try {
    const file = join(folder, 'report.json');
    const bin = join(root, 'node_modules/vitest/vitest.mjs');
    const args = [bin, 'run', ...filters, '--testTimeout=600000', '--reporter=json', `--outputFile=${file}`];
    await finished(join(root, project), args, environment);
    const report = JSON.parse(await readFile(file, 'utf8'));
    const counts = { passed: report.numPassedTests, failed: report.numFailedTests, skipped: report.numPendingTests };
    return counts.failed === 0 ? counts : { ...counts, failures: failuresIn(report) };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/**
 * What went wrong, in a line for each test.
 * @param {{ testResults: { assertionResults: { status: string, fullName: string, failureMessages: string[] }[] }[] }} report
 */
function failuresIn({ testResults }) {
  return testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .filter(({ status }) => status === 'failed')
    .map(({ fullName, failureMessages }) => `${fullName}: ${failureMessages[0]?.split('\n')[0] ?? ''}`);
}

/**
 * Runs a Node program until it exits, with any exit code.
 * @param {string} cwd
 * @param {string[]} args
 * @param {Record<string, string>} environment
 * @returns {Promise<string>} what it printed
 */
export function finished(cwd, args, environment = {}) {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, args, {
      cwd,
      env: { ...process.env, RAFT_REQUIRE_SERVICES: '1', ...environment },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    let output = '';
    child.stdout.on('data', (chunk) => {
      output += chunk;
    });
    child.on('error', reject);
    child.on('close', () => resolve(output));
  });
}
