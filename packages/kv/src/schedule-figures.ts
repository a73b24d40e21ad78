/** Reads the keys that `cron` of `@raft/coordination` keeps, for metrics. Anyone may write to them, so no shape is assumed. */
import type { ScheduleFigures } from '@raft/core';
import type { KvRecord } from './store/record.js';
import type { TreeView } from './tree/view.js';

const allPrefix = '_coordination/cron/';
const maxValueLength = 8_192;

/** By name. A schedule that only earlier releases have run has no figures. */
export function scheduleFigures(view: TreeView<KvRecord>, wallNow: number): ScheduleFigures[] {
  const figures: ScheduleFigures[] = [];
  for (const [key, record] of view.entries(allPrefix)) {
    if (!key.startsWith(allPrefix)) break;
    if (!key.endsWith('/state')) continue;
    const prefix = key.slice(0, -'state'.length);
    const part = (name: string): unknown => parsed(view.get(prefix + name));
    const { due, claimed, missedTicks } = Object(parsed(record));
    const tick = part('tick');
    // An earlier release claims ticks without updating `state`.
    const isUnclaimed = (tick === claimed || numberOf(due) > numberOf(tick)) && Object(part('control')).paused !== true;
    figures.push({
      name: prefix.slice(allPrefix.length, -1).replace(/%2[5F]/g, decodeURIComponent),
      overdueMs: isUnclaimed && typeof due === 'number' ? Math.max(0, wallNow - due) : 0,
      failures: numberOf(part('failures')),
      missedTicks: numberOf(missedTicks),
    });
  }
  return figures;
}

function parsed(record: KvRecord | undefined): unknown {
  try {
    return record !== undefined && record.text.length <= maxValueLength ? JSON.parse(record.text) : undefined;
  } catch {
    return undefined;
  }
}

const numberOf = (value: unknown): number => (typeof value === 'number' && value > 0 ? value : 0);
