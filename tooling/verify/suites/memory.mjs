/**
 * Fills the map with each kind of content until it is full, through `joinCluster` with the largest safe quota. No member may die, and the
 * heap that the map uses must be close to what it counts.
 */
import { availableParallelism } from 'node:os';
import { readArguments, rejectArguments } from '../../scripts/lib/arguments.mjs';
import { kinds } from '../memory/kinds.mjs';
import { checkKind } from '../memory/scenario.mjs';

const usage = `usage: npm run verify -- memory [options]
  --kinds A,B   only these kinds of content
  --heap MIB    the heap of each member (default and minimum: 256)
  --jobs N      runs at once (default: one per core, at most 4)
kinds: ${Object.keys(kinds).join(', ')}`;

/** @param {{ args: string[], log: (line: string) => void }} ctx */
export async function run({ args, log }) {
  const { values } = readArguments(usage, {
    args,
    options: {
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

  /** @type {string[]} */
  const failed = [];
  const worst = { ratio: 0, residentMiB: 0 };
  const waiting = names.values();
  const work = async () => {
    for (const kind of waiting) {
      const startedAt = performance.now();
      const { items, countedMiB, ratios, residentMiB, problems } = await checkKind(kind, heapMiB);
      const seconds = Math.round((performance.now() - startedAt) / 1_000);
      log(
        `${kind}: ${items} items, ${countedMiB} MiB counted, ratios ${ratios.join(' ')}, ${residentMiB} MiB resident, ${seconds} s`,
      );
      for (const problem of problems) log(`  FAILED: ${problem}`);
      if (problems.length > 0) failed.push(kind);
      worst.ratio = Math.max(worst.ratio, ...ratios);
      worst.residentMiB = Math.max(worst.residentMiB, residentMiB);
    }
  };
  log(
    'The ratios are of used to counted bytes: when the map is full, after overwriting or failing, and after a restart.',
  );
  await Promise.all(Array.from({ length: jobs }, work));
  return { passed: failed.length === 0, runs: names.length, worst, failed };
}
