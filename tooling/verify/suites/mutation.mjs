/** Mutation testing of the packages that users call, by Stryker. See docs/internals/testing.md. */
import { createHash } from 'node:crypto';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { runInherited } from '../../processes/command.mjs';
import { checkArguments, forms, readArguments, rejectArguments } from '../../scripts/lib/arguments.mjs';

/** The sources of each target, by their path in `packages/`, and the packages whose tests judge them. */
const targets = {
  kv: { sources: /^kv\/src\//, tests: ['kv', 'etcd-api'] },
  'etcd-api': { sources: /^etcd-api\/src\//, tests: ['etcd-api'] },
  'client-server': {
    sources: /^(client-server\/src|admin-http\/src\/clients)\//,
    tests: ['client-server', 'admin-http', 'client'],
  },
  client: { sources: /^client\/src\//, tests: ['client'] },
  coordination: { sources: /^coordination\/src\//, tests: ['coordination'] },
  'state-machine': { sources: /^state-machine\/src\//, tests: ['state-machine'] },
};
const usage = `npm run verify -- mutation [${Object.keys(targets).join(' | ')}] [--sample LINES] [--seed S]`;
/** The last version that runs on Node 20. */
const stryker = ['core', 'vitest-runner'].map((name) => `@stryker-mutator/${name}@9.6.1`);

/** Stryker loads this: a text with a space is a message, whose wording is no result. */
export const strykerPlugins = [{ kind: 'Ignore', name: 'messages', factory: () => ({ shouldIgnore: isMessage }) }];

/** @param {{ type: string, toString(): string }} node */
function isMessage(node) {
  return /^(String|Template)Literal$/.test(node.type) && String(node).includes(' ') ? 'a message' : undefined;
}

/** @param {{ root: string, args: string[], log: (line: string) => void }} ctx */
export async function run({ root, args, log }) {
  const options = /** @type {const} */ ({ sample: { type: 'string' }, seed: { type: 'string', default: '1' } });
  const { values, positionals } = readArguments(usage, { args, options, allowPositionals: true });
  checkArguments(values, forms.count, usage);
  for (const name of positionals) if (!Object.hasOwn(targets, name)) rejectArguments(`unknown package ${name}`, usage);
  const tools = join(root, '.cache/stryker/node_modules/@stryker-mutator');
  const install = ['install', '--prefix', '.cache/stryker', '--legacy-peer-deps', '--ignore-scripts', ...stryker];
  if (!existsSync(tools) && (await runInherited({ file: 'npm', args: install })) !== 0) return { passed: false };

  // Stryker's own sandbox would link the packages to the unchanged sources of each other.
  const copy = mkdtempSync(join(tmpdir(), 'raft-mutation-'));
  process.once('exit', () => rmSync(copy, { recursive: true, force: true }));
  const filter = (/** @type {string} */ path) => basename(path) !== 'dist';
  for (const path of ['package.json', 'apps', 'packages', 'tooling']) {
    cpSync(join(root, path), join(copy, path), { recursive: true, verbatimSymlinks: true, filter });
  }
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');

  /** @type {Record<string, string>} */
  const scores = {};
  for (const [name, { sources, tests }] of Object.entries(targets)) {
    if (positionals.length > 0 && !positionals.includes(name)) continue;
    const test = JSON.stringify({
      include: tests.map((one) => `packages/${one}/test/**/*.test.ts`),
      exclude: ['**/*.slow.test.ts'],
    });
    const preset = "import preset from './tooling/vitest/shared-workers.ts';";
    writeFileSync(
      join(copy, 'vitest.config.ts'),
      `${preset} export default { ...preset, test: { ...preset.test, ...${test} } };`,
    );
    const config = {
      mutate: placesOf(copy, sources, values),
      plugins: [join(tools, 'vitest-runner/dist/src/index.js'), join(root, 'tooling/verify/suites/mutation.mjs')],
      testRunner: 'vitest',
      vitest: { related: false },
      ignorers: ['messages'],
      reporters: ['progress-append-only', 'json'],
      inPlace: true,
      disableTypeChecks: false,
      concurrency: 1,
      dryRunTimeoutMinutes: 20,
    };
    writeFileSync(join(copy, 'stryker.config.json'), JSON.stringify(config));
    const command = { file: process.execPath, args: [join(tools, 'core/bin/stryker.js'), 'run'], cwd: copy };
    if ((await runInherited(command)) !== 0) return { passed: false, ...scores, [name]: 'Stryker failed' };
    scores[name] = scoreOf(join(copy, 'reports/mutation/mutation.json'), log);
  }
  return { passed: true, ...scores };
}

/**
 * The source files, or a seeded sample of their lines of code.
 * @param {string} root @param {RegExp} sources @param {{ sample?: string | undefined, seed: string }} options
 */
function placesOf(root, sources, { sample, seed }) {
  const folders = readdirSync(join(root, 'packages')).map((name) => `${name}/src`);
  const files = folders
    .flatMap((folder) =>
      readdirSync(join(root, 'packages', folder), { recursive: true }).map((path) => `${folder}/${path}`),
    )
    .flatMap((path) => (sources.test(path) && path.endsWith('.ts') ? `packages/${path}` : []));
  if (sample === undefined) return files;
  const lines = files.flatMap((file) =>
    readFileSync(join(root, file), 'utf8')
      .split('\n')
      .flatMap((line, i) => (/^\s*(\/[/*]|\*|import |readonly |\W*$)/.test(line) ? [] : `${file}:${i + 1}-${i + 1}`)),
  );
  const ranked = lines.map((place) => `${createHash('sha256').update(`${seed} ${place}`).digest('hex')}${place}`);
  return ranked
    .sort()
    .slice(0, Number(sample))
    .map((one) => one.slice(64));
}

/** Lists the survivors of a report. @param {string} report @param {(line: string) => void} log */
function scoreOf(report, log) {
  let [killed, survived] = [0, 0];
  for (const [file, { mutants }] of Object.entries(JSON.parse(readFileSync(report, 'utf8')).files)) {
    for (const { status, location, replacement } of mutants) {
      if (status === 'Killed' || status === 'Timeout') killed++;
      if (status !== 'Survived' && status !== 'NoCoverage') continue;
      survived++;
      log(`${status}: ${file}:${location.start.line}:${location.start.column} → ${replacement.replace(/\s+/g, ' ')}`);
    }
  }
  if (killed + survived === 0) return 'no mutants: take a larger sample';
  return `${((100 * killed) / (killed + survived)).toFixed(1)}%: ${killed} of ${killed + survived} mutants killed`;
}
