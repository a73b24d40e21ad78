/**
 * Fills the map with each kind of content until it is full, through `joinCluster` with the largest safe quota. No member may die, and the
 * heap that the map uses must be close to what it counts. `--node` takes major versions, which come from conda-forge, or paths.
 */
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { readArguments, rejectArguments } from '../../scripts/lib/arguments.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { createEnvironment } from '../../services/conda.mjs';
import { kinds } from '../memory/kinds.mjs';
import { checkKind } from '../memory/scenario.mjs';

const usage = `usage: npm run verify -- memory [options]
  --kinds A,B   only these kinds of content
  --node A,B    major versions of Node, which micromamba installs, or paths (default: 20,22,24)
  --heap MIB    the heap of each member (default and minimum: 256)
  --jobs N      runs at once (default: one per core, at most 4)
kinds: ${Object.keys(kinds).join(', ')}`;

/** @param {{ args: string[], log: (line: string) => void }} ctx */
export async function run({ args, log }) {
  const { values } = readArguments(usage, {
    args,
    options: {
      node: { type: 'string' },
      kinds: { type: 'string' },
      jobs: { type: 'string' },
      heap: { type: 'string' },
    },
  });
  const names = values.kinds?.split(',') ?? Object.keys(kinds);
  const jobs = Number(values.jobs ?? Math.min(4, availableParallelism()));
  if (!names.every((name) => name in kinds)) rejectArguments(`unknown kind in "${values.kinds}"`, usage);
  if (!(jobs >= 1)) rejectArguments('--jobs must be at least 1', usage);
  const heapMiB = Number(values.heap ?? 256);
  if (!Number.isInteger(heapMiB) || heapMiB < 256) rejectArguments('--heap must be at least 256', usage);
  const runs = [];
  for (const node of (values.node ?? '20,22,24').split(',')) {
    const execPath = await nodeProgram(node);
    runs.push(...names.map((kind) => ({ kind, execPath, name: `${kind} on Node ${node}` })));
  }

  /** @type {string[]} */
  const failed = [];
  const worst = { ratio: 0, residentMiB: 0 };
  const waiting = runs.values();
  const work = async () => {
    for (const { kind, execPath, name } of waiting) {
      const startedAt = performance.now();
      const { items, countedMiB, ratios, residentMiB, problems } = await checkKind(kind, execPath, heapMiB);
      const seconds = Math.round((performance.now() - startedAt) / 1_000);
      log(
        `${name}: ${items} items, ${countedMiB} MiB counted, ratios ${ratios.join(' ')}, ${residentMiB} MiB resident, ${seconds} s`,
      );
      for (const problem of problems) log(`  FAILED: ${problem}`);
      if (problems.length > 0) failed.push(name);
      worst.ratio = Math.max(worst.ratio, ...ratios);
      worst.residentMiB = Math.max(worst.residentMiB, residentMiB);
    }
  };
  log(
    'The ratios are of used to counted bytes: when the map is full, after overwriting or failing, and after a restart.',
  );
  await Promise.all(Array.from({ length: jobs }, work));
  return { passed: failed.length === 0, runs: runs.length, worst, failed };
}

/** @param {string} node a major version, or a path */
async function nodeProgram(node) {
  if (!/^\d+$/.test(node)) return node;
  if (process.versions.node.startsWith(`${node}.`)) return process.execPath;
  const prefix = join(root, '.cache', `node-${node}`);
  if (!existsSync(join(prefix, 'bin/node'))) await createEnvironment([`nodejs=${node}`], prefix);
  return join(prefix, 'bin/node');
}
