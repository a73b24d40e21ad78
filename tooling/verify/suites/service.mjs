/**
 * Runs the examples of docs/guides/deploying.md and frameworks.md from installed packages,
 * also under the real pm2 and Next.js, and that of @raft/nestjs.
 * It also adds the packages to generated projects.
 *
 *   npm run verify -- service           every check
 *   npm run verify -- service NAME…     some of them
 */

import { printedLines } from '../install/manual.mjs';
import { projectWithTarballs } from '../install/routes.mjs';
import { openSite } from '../install/site.mjs';
import { nest, nestLibraries } from '../service/nest.mjs';
import { oneMachine, replicas, threeMachines } from '../service/shapes.mjs';
import { stockNest, stockTypeScript } from '../service/stock-projects.mjs';
import { next, pm2, watchAndBundle } from '../service/tools.mjs';

/** @type {Record<string, (project: import('../install/project.mjs').Project, site: import('../install/site.mjs').OpenSite) => Promise<unknown>>} */
const checks = {
  ...{ oneMachine, threeMachines, replicas, pm2, watchAndBundle, next, nest },
  tsc: (_, site) => stockTypeScript(site),
  // The lowest version that @raft/nestjs supports.
  nest11: (_, site) => stockNest(site, { version: 11, type: 'cjs' }),
  nest12: (_, site) => stockNest(site, { version: 12, type: 'esm' }),
  nest12Jest: (_, site) => stockNest(site, { version: 12, type: 'cjs' }),
};
/** @type {Record<string, string>} */
const installs = { pm2: 'pm2@7', next: 'next@16 react@19 react-dom@19', nest: nestLibraries.join(' ') };
const handOverLimitMs = 1_000;

/** @param {{ args: string[], log: (line: string) => void }} context */
export async function run({ args, log }) {
  const unknown = args.filter((name) => !Object.hasOwn(checks, name));
  if (unknown.length > 0) return { passed: false, unknown, checks: Object.keys(checks) };
  const site = await openSite(['esbuild@0.28']);
  const project = projectWithTarballs({ site, manager: 'npm' }, 'service');
  await project.run(printedLines('by hand'));
  /** @type {Record<string, unknown>} */
  const figures = {};
  const failed = [];
  for (const [name, check] of Object.entries(checks)) {
    if (args.length > 0 && !args.includes(name)) continue;
    try {
      if (name in installs) await project.run(`npm install ${installs[name]}`);
      const figure = await check(project, site);
      figures[name] = figure;
      if (Array.isArray(figure) && Math.max(...figure) >= handOverLimitMs)
        throw new Error(`hand-overs took ${figure} ms`);
      log(`ok     ${name}`);
    } catch (error) {
      failed.push(name);
      log(`FAILED ${name}\n${error instanceof Error ? error.message : String(error)}`);
    }
  }
  return { passed: failed.length === 0, failed, ...figures };
}
