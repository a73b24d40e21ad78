/**
 * Full-size checks of bootstrap through discovery:
 *
 * - `seeds`: five initial members out of six nodes in the simulator, with an unreliable registry
 * - `orders`: the protocol alone, with every message, write, crash and view of the registry in the worst order
 * - `starts`: real processes with each registry, started in any order, one of them killed
 * - `registries`: the tests of each registry's package against the real server, killed and restarted as well
 *
 *   npm run verify -- discovery [seeds orders starts registries]
 */
import { join } from 'node:path';
import { finished, vitest } from '../lib/programs.mjs';

const seedCount = 1_000;
const startCount = 10;
const registryNames = ['static', 'dns', 'consul', 'etcd', 'kubernetes'];

/** @typedef {{ root: string, log: (line: string) => void }} Context */

const parts = { seeds, orders, starts, registries };

/** @param {Context & { args: string[] }} context */
export async function run({ root, args, log }) {
  /** @type {Record<string, { passed: boolean }>} */
  const figures = {};
  for (const [name, part] of Object.entries(parts)) {
    if (args.length > 0 && !args.includes(name)) continue;
    figures[name] = await part({ root, log });
    log(`${name}: ${JSON.stringify(figures[name])}`);
  }
  const all = Object.values(figures);
  return { passed: all.length > 0 && all.every(({ passed }) => passed), ...figures };
}

/** @param {Context} context */
async function seeds({ root, log }) {
  const program = join(root, 'tooling', 'verify', 'discovery', 'seeds.mjs');
  const total = { seeds: 0, crashes: 0, steps: 0, formedEarly: 0, changedMinds: 0, split: 0 };
  /** @type {unknown[]} */
  const failing = [];
  const chunk = 50;
  let next = 1;
  const work = async () => {
    while (next <= seedCount) {
      const from = next;
      next += chunk;
      const figures = JSON.parse(await finished(root, [program, String(from), String(chunk)]));
      for (const name of /** @type {(keyof typeof total)[]} */ (Object.keys(total))) total[name] += figures[name];
      failing.push(...figures.failing);
      log(`${total.seeds} of ${seedCount} seeds, ${failing.length} failing`);
    }
  };
  await Promise.all([work(), work()]);
  // Runs without any disagreement would prove little.
  return { passed: failing.length === 0 && total.split >= seedCount / 50, ...total, failing };
}

/** @param {Context} context */
async function orders({ root }) {
  const orderCount = 30_000;
  const result = await vitest(root, 'packages/core', ['formation'], { RAFT_FORMATION_ORDERS: String(orderCount) });
  return { ...result, orders: orderCount, passed: isClean(result), tests: result.passed };
}

/** @param {Context} context */
async function starts({ root, log }) {
  /** @type {Record<string, { passed: number, failed: number }>} */
  const results = {};
  for (const name of registryNames) {
    const effort = { RAFT_FORMATION_REGISTRIES: name, RAFT_FORMATION_STARTS: String(startCount) };
    results[name] = await vitest(root, 'apps/cluster', ['formation'], effort);
    log(`  ${startCount} starts with ${name}: ${isClean(results[name]) ? 'one cluster each' : 'FAILED'}`);
  }
  return { startsEach: startCount, ...results, passed: Object.values(results).every(isClean) };
}

/** @param {Context} context */
async function registries({ root }) {
  /** @type {Record<string, { passed: number, failed: number }>} */
  const results = {};
  for (const name of ['dns', 'consul', 'etcd', 'k8s'])
    results[name] = await vitest(root, `packages/discovery-${name}`, [], {});
  return { ...results, passed: Object.values(results).every(isClean) };
}

/** @param {{ passed: number, failed: number }} result */
function isClean({ passed, failed }) {
  return failed === 0 && passed > 0;
}
