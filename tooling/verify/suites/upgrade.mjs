/**
 * Checks this checkout against earlier releases. Without `--release`, every pinned release is built from the git history.
 *
 *   cluster   a rolling upgrade under writes; `--store` selects one store
 *   jobs      the release's workers share a queue with today's
 *   manual    the release's examples compile
 *   tests     the release's tests of its public API pass; `--files` selects some by a pattern
 */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { builtCheckout, hasJoinCluster } from '../../compat/checkout.mjs';
import { pinnedReleases } from '../../compat/releases.mjs';
import { readArguments, rejectArguments } from '../../scripts/lib/arguments.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { copyWithTodaysBuild } from '../upgrade/release-copy.mjs';
import { compileReleasedManual } from '../upgrade/released-manual.mjs';
import { runReleasedTests } from '../upgrade/released-tests.mjs';
import { upgradeCluster, variants } from '../upgrade/rolling.mjs';
import { shareQueue } from '../upgrade/shared-queue.mjs';

const allParts = ['cluster', 'jobs', 'manual', 'tests'];
const usage = `usage: npm run verify -- upgrade [--release COMMIT_OR_DIR] [--parts ${allParts}] [--store NAME] [--files PATTERN]`;

/** @param {{ args: string[], log: (line: string) => void }} ctx */
export async function run({ args, log }) {
  const { values } = readArguments(usage, {
    args,
    options: {
      release: { type: 'string' },
      parts: { type: 'string' },
      store: { type: 'string' },
      files: { type: 'string' },
    },
  });
  const parts = values.parts?.split(',') ?? allParts;
  if (!parts.every((part) => allParts.includes(part))) rejectArguments(`unknown part in "${values.parts}"`, usage);
  const chosen = variants.filter(({ engine }) => engine === (values.store ?? engine));
  if (chosen.length === 0) rejectArguments('--store must be sqlite, leveldb, rocksdb or lmdb', usage);
  /** @type {Record<string, { problems: number, seconds: number }>} */
  const runs = {};

  /** @type {(part: string, name: string, check: () => Promise<{ problems?: string[], [figure: string]: unknown }>) => Promise<void>} */
  const runPart = async (part, name, check) => {
    if (!parts.includes(part)) return;
    log(`${part}: ${name}`);
    const startedAt = performance.now();
    const { problems = [], ...figures } = await check().catch((error) => ({ problems: [String(error)] }));
    for (const problem of problems) log(`  FAILED: ${problem}`);
    runs[`${part}: ${name}`] = {
      ...figures,
      problems: problems.length,
      seconds: Math.round((performance.now() - startedAt) / 1_000),
    };
  };

  for (const release of values.release === undefined ? pinnedReleases() : [values.release]) {
    const old = await builtCheckout(release, log);
    for (const variant of chosen) {
      await runPart('cluster', `${release}, ${variant.transport}, ${variant.engine}`, () =>
        upgradeCluster(old, variant, log),
      );
    }
    if (await hasJoinCluster(old)) {
      await runPart('jobs', `${release}, its member`, () => shareQueue(old, [old, root]));
      await runPart('jobs', `${release}, today's member`, () => shareQueue(root, [old, root]));
    }
    const copy = realpathSync(mkdtempSync(join(tmpdir(), 'raft-release-')));
    try {
      copyWithTodaysBuild(old, copy);
      await runPart('manual', release, async () => compileReleasedManual(old, copy));
      await runPart('tests', release, () =>
        runReleasedTests(basename(release).slice(0, 7), copy, new RegExp(values.files ?? '')),
      );
    } finally {
      rmSync(copy, { recursive: true, force: true });
    }
  }
  return { passed: Object.values(runs).every(({ problems }) => problems === 0), runs };
}
