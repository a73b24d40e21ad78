/**
 * Every change of the membership and of leadership while callers write, in the simulator and with the default timing of
 * elections. Passes when no invariant broke, and writes never paused for an election timeout.
 */
import * as engine from '@raft/core';
import { runAvailability } from '@raft/testing/simulator';
import * as wire from '@raft/wire';
import { checkArguments, forms, readArguments } from '../../scripts/lib/arguments.mjs';

/** @param {{ args: string[] }} context */
export async function run({ args }) {
  const usage = 'usage: npm run verify -- membership [--seeds N]';
  const { values } = readArguments(usage, { args, options: { seeds: { type: 'string', default: '100' } } });
  checkArguments({ seeds: values.seeds }, forms.count, usage);
  const seeds = Number(values.seeds);
  /** @type {Record<string, number>} */
  const longestGapMs = {};
  const failing = [];
  let acknowledged = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    const result = await runAvailability(seed, { engine, wire });
    acknowledged += result.acknowledged;
    for (const [name, gap] of Object.entries(result.gapsMs))
      longestGapMs[name] = Math.max(gap, longestGapMs[name] ?? 0);
    if (result.violation !== null) failing.push({ seed, ...result.violation });
  }
  return { passed: failing.length === 0, seeds, longestGapMs, acknowledged, failing };
}
