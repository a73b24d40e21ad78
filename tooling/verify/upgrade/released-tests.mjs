import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { runCaptured } from '../../processes/command.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { skippedTests } from './corrections.mjs';
import { redirectSources } from './public-tests.mjs';

/** Fault scenarios and randomized searches take minutes, and show nothing about the API. In 0.10.0, `.more` marks variants. */
const scenarios = [
  /(?<!\.more)\.slow\.|simulat|linearizability-(brute|speed|wing|kv)|conformance|hostile|hanging-up|slow-disk|damage|corruption|lost-writes/,
  /^packages\/core\/.*(regressions|bootstrap|discovery|identity|repair|upkeep|autopilot|availability|watchdogs|overload|settling)/,
  /^packages\/core\/.*(power-cut|restart|stop-during|foreign-data|pace|task-drain|disk-reserve|capabilities)/,
  /^packages\/(storage|transport|testing)[^/]*\/(?!.*(readme|guide|options|dsn|own-store|models))/,
];
/** These examine the files of their checkout. */
const ofCheckout = /\/(generated|packages|types|go-names\/names|sources\/(events|errors))\.(test|more)/;

/**
 * @param {string} version  Of the release's `@raft/core`.
 * @param {string} copy  See `copyWithTodaysBuild`.
 * @param {RegExp} only  Selects test files by their paths.
 */
export async function runReleasedTests(version, copy, only) {
  /** @param {string} path */
  const isUnchanged = (path) =>
    existsSync(join(root, path)) && readFileSync(join(root, path)).equals(readFileSync(join(copy, path)));
  const tests = (await redirectSources(copy)).filter(
    ({ test }) => only.test(test) && ![...scenarios, ofCheckout].some((pattern) => pattern.test(test)),
  );
  // `npm test` runs those that have not changed since. The manual's examples are in files that a test does not import.
  const include = tests
    .filter(({ test, files }) => /readme|guide|quick-start/.test(test) || !files.every(isUnchanged))
    .map(({ test }) => test);
  for (const path of new Set(tests.flatMap(({ files }) => files))) {
    // These wait for the latest version of the map, which was lower then.
    const text = readFileSync(join(copy, path), 'utf8');
    if (/kv-cluster|coordination/.test(path))
      writeFileSync(join(copy, path), text.replaceAll('applicationVersion ===', 'applicationVersion >='));
  }
  return {
    files: include.length,
    unchangedFiles: tests.length - include.length,
    ...(await runVitest(version, copy, include)),
  };
}

/**
 * @param {string} version
 * @param {string} copy
 * @param {string[]} include
 */
async function runVitest(version, copy, include) {
  /** @type {{ name: string, message: string }[]} */
  const failures = [];
  if (include.length === 0) return { passed: 0, skipped: 0 };
  const outputFile = join(copy, 'results.json');
  const ignoreWording = join(copy, 'ignore-wording.mjs');
  cpSync(new URL('ignore-wording.mjs', import.meta.url), ignoreWording);
  const conditions = ['node', 'development|production'];
  const skipped = skippedTests(version).map((name) => name.replace(/[^\w ]/g, '\\$&'));
  const test = {
    ...{
      include,
      outputFile,
      reporters: ['json'],
      maxWorkers: 3,
      restoreMocks: true,
      testTimeout: 60_000,
      hookTimeout: 60_000,
    },
    testNamePattern: `^(?![^]*(${skipped.join('|')}))`,
    tags: [{ name: 'variant' }],
    // A released test that depends on timing cannot be repaired any more.
    retry: 1,
    chaiConfig: { truncateThreshold: 200 },
    setupFiles: version === '0.0.0' ? [ignoreWording] : [],
    env: { NODE_EXTRA_CA_CERTS: '' },
    server: { deps: { external: ['BUILD'] } },
  };
  const config = JSON.stringify({ ssr: { resolve: { conditions } }, oxc: { target: 'es2023' }, test });
  // Node loads the build itself, as it does for a program.
  writeFileSync(
    join(copy, 'vitest.config.ts'),
    `export default ${config.replace('"BUILD"', String(/\/packages\/[^/]+\/dist\//))};`,
  );
  const { output } = await runCaptured({
    file: process.execPath,
    args: ['node_modules/vitest/vitest.mjs', 'run'],
    cwd: copy,
  });
  if (!existsSync(outputFile)) throw new Error(`the tests did not run:\n${output.slice(-4_000)}`);
  const { numPassedTests, numPendingTests, testResults } = JSON.parse(readFileSync(outputFile, 'utf8'));
  for (const { name: path, message, assertionResults } of testResults) {
    const file = relative(copy, path);
    if (message) failures.push({ name: file, message });
    for (const { status, fullName, failureMessages } of assertionResults) {
      if (status === 'failed')
        failures.push({
          name: `${file}: ${fullName}`,
          message: failureMessages[0].split('\n    at ')[0].slice(0, 500),
        });
    }
  }
  return {
    passed: Number(numPassedTests),
    skipped: Number(numPendingTests),
    problems: failures.map(({ name, message }) => `${name}\n      ${message}`),
  };
}
