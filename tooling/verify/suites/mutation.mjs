/** Mutation testing of the packages that users call, with Stryker's mutants. See tooling/verify/README.md. */
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { createVitest } from 'vitest/node';
import { checkArguments, forms, readArguments, rejectArguments } from '../../scripts/lib/arguments.mjs';
import { repeatableFiles } from '../../scripts/lib/test-files.mjs';
import { append, isStable, notesIn, verdictsIn } from '../mutation/journal.mjs';
import { instrument } from '../mutation/mutants.mjs';

/** The sources of each target and the tests that judge them, by their path in `packages/`. */
const targets = {
  kv: { sources: /^kv\//, tests: /^(kv\/|etcd-api\/test\/(methods|recorded))/ },
  'etcd-api': { sources: /^etcd-api\//, tests: /^etcd-api\// },
  'client-server': {
    sources: /^(client-server|admin-http\/src\/clients)\//,
    tests: /^(client-server\/|admin-http\/test\/client[s-]|client\/test\/(access|calls|watch|guarantees|order))/,
  },
  'admin-http': { sources: /^admin-http\/src\/(?!clients|generated)/, tests: /^admin-http\// },
  // What keeps an operator from losing data or the quorum: prompts, dry runs, and the checks before a restart or a restore.
  'cli-safety': {
    sources:
      /^cli\/src\/(commands\/)?(backup|dry-run|files|invocation|members|partial-files|recovery|restart-safety|stopped-member|wait)\.ts/,
    tests: /^cli\//,
  },
  client: { sources: /^client\//, tests: /^client\// },
  coordination: { sources: /^coordination\//, tests: /^coordination\// },
  'state-machine': { sources: /^state-machine\//, tests: /^state-machine\// },
  node: { sources: /^node\//, tests: /^node\// },
  adapters: { sources: /^adapters\//, tests: /^adapters\// },
  // The map applies the queue's operations, but most tests of them use the recipe.
  queue: {
    sources: /^(kv\/src\/recipes|coordination\/src)\/queue\//,
    tests:
      /^(kv\/test\/(recipes\/queue|quota|access\/confinement)|coordination\/test\/(?!calendar|cron|locks|rate-limit))/,
  },
};
const usage = `usage: npm run verify -- mutation [TARGET…] [options]
  --sample N         stops after N mutants of each target. Their order is random, so the sample is fair
  --seconds S        stops after this time for each target
  --seed S           chooses the order; a file that changes gets a new one (default: 1)
  --mutant-ms MS     leaves out the tests that do not fit into this time for one mutant,
                     which can only lower the score (default: 60000)
  --sources REGEXP   mutates only the files whose path matches
  --tests REGEXP     runs only the test files whose path matches
  --resume           keeps the kills of the last run in the files that have not changed
targets: ${Object.keys(targets).join(', ')}`;
const [text, flag] = /** @type {const} */ ([{ type: 'string' }, { type: 'boolean' }]);
const options = {
  sample: text,
  seed: text,
  seconds: text,
  'mutant-ms': text,
  sources: text,
  tests: text,
  resume: flag,
};

/** @param {{ root: string, args: string[], log: (line: string) => void }} ctx */
export async function run({ root, args, log }) {
  const { values, positionals } = readArguments(usage, { args, options, allowPositionals: true });
  const { resume, sources = '', tests = '', ...numbers } = values;
  checkArguments(numbers, forms.count, usage);
  for (const name of positionals) if (!Object.hasOwn(targets, name)) rejectArguments(`unknown package ${name}`, usage);
  const [cache, packages] = [join(root, '.cache/mutation'), join(root, 'packages')];
  const paths = readdirSync(packages)
    .flatMap((name) => [`${name}/src`, `${name}/test`].filter((folder) => existsSync(join(packages, folder))))
    .flatMap((folder) => readdirSync(join(packages, folder), { recursive: true }).map((path) => `${folder}/${path}`));
  const matching = (/** @type {(RegExp | string)[]} */ ...patterns) =>
    paths.filter((path) => patterns.every((one) => path.match(one))).map((path) => join(packages, path));
  /** @type {Record<string, string>} */
  const scores = {};
  for (const [name, target] of Object.entries(targets)) {
    if (positionals.length > 0 && !positionals.includes(name)) continue;
    const inputs = matching(/\/src\/.*\.ts$/, target.sources, sources);
    const files = matching(target.tests, tests).filter((file) => repeatableFiles.includes(relative(root, file)));
    if (inputs.length === 0 || files.length === 0) rejectArguments(`no source or no test of ${name} matches`, usage);
    const { code, mutants } = await instrument(inputs, cache, numbers.seed ?? '1');
    const sample = mutants.slice(0, Number(numbers.sample ?? Infinity));
    const journal = join(cache, `${name}.jsonl`);
    const kept = resume ? [...verdictsIn(journal)].filter(([, status]) => status === 'killed') : [];
    writeFileSync(journal, '');
    for (const [key] of kept) append(journal, { key, status: 'killed' });

    const [endsAt, mutantMs] = [
      Date.now() + 1_000 * Number(numbers.seconds ?? 1e9),
      Number(numbers['mutant-ms'] ?? 60_000),
    ];
    await judgeAll(root, code, { mutants: sample, files, journal, endsAt, mutantMs });
    scores[name] = `${scoreOf(sample, journal, log)}, out of ${mutants.length} mutants`;
  }
  return { passed: true, ...scores };
}

/**
 * Starts one worker after another until each mutant has a verdict, or the time is over.
 * @param {string} root @param {Map<string, string>} code @param {import('../mutation/journal.mjs').Plan} plan
 */
async function judgeAll(root, code, plan) {
  const plugin = { name: 'mutants', enforce: /** @type {const} */ ('pre'), load: code.get.bind(code) };
  const config = { root, config: 'tooling/vitest/preset.ts', runner: 'tooling/verify/mutation/worker.mjs' };
  const quiet = {
    watch: false,
    silent: true,
    env: { RAFT_TESTS: 'quick' },
    reporters: [{}],
    execArgv: ['--no-warnings', '--max-old-space-size=1024'],
  };
  // The cache of modules goes by the file on disk, so it would serve the sources without their mutants.
  const vitest = await createVitest({ ...config, ...quiet, fsModuleCache: false }, { plugins: [plugin] });
  await vitest.standalone();
  const open = (known = verdictsIn(plan.journal)) => plan.mutants.filter(({ key }) => !known.get(key));
  let isStuck = false;
  while (open().length > 0 && Date.now() < plan.endsAt && !isStuck) {
    const before = notesIn(plan.journal).length;
    vitest.provide(/** @type {never} */ ('mutation'), /** @type {never} */ ({ ...plan, mutants: open() }));
    await vitest.runTestSpecifications([vitest.getRootProject().createSpecification(String(plan.files[0]))]);
    isStuck = notesIn(plan.journal).length === before && Date.now() < plan.endsAt;
  }
  await vitest.close();
  if (isStuck) throw new AggregateError(vitest.state.getUnhandledErrors(), 'the worker does not start');
}

/**
 * Lists the survivors.
 * @param {import('../mutation/mutants.mjs').Mutant[]} sample @param {string} journal @param {(line: string) => void} log
 */
function scoreOf(sample, journal, log) {
  const known = verdictsIn(journal);
  const judged = sample.filter(({ key }) => known.get(key));
  if (judged.length === 0) rejectArguments('no mutant was tried: raise --seconds, or take other sources', usage);
  const survivors = judged.filter(({ key }) => known.get(key) !== 'killed');
  for (const { key, file, what } of survivors) log(`${known.get(key)}: ${relative('.', file)}:${what}`);
  const notes = notesIn(journal);
  if (!notes.some(({ covers }) => covers)) throw new Error('no test has passed without a mutant, so there is no score');
  for (const note of notes) {
    if (note.fails) log(`not used, because it fails without a mutant: ${note.fails}`);
    if (note.covers && !isStable(note, notes)) log(`not used, because it fails when it is repeated: ${note.name}`);
  }
  const killed = judged.length - survivors.length;
  return `${((100 * killed) / judged.length).toFixed(1)}%: ${killed} of ${judged.length} killed`;
}
