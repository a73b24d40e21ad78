import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { intervalSeconds } from '../../monitoring/recording.mjs';
import { runProgram } from '../../services/index.mjs';
import { newFolder } from '../../vitest/folders.ts';

export interface Series {
  readonly name: string;
  readonly labels: Record<string, string>;
  /** One for each scrape; null if the scrape lacks the series. */
  readonly values: readonly (number | null)[];
}

export const example = (path: string): string => fileURLToPath(new URL(`../../../examples/${path}`, import.meta.url));

const selectorOf = (labels): string => `{${Object.entries(labels).map(([name, value]) => `${name}="${value}"`)}}`;

/** Prometheus marks a series as stale at the first scrape that lacks it. */
const notationOf = (values): string =>
  values.map((value, i) => value ?? (typeof values[i - 1] === 'number' ? 'stale' : '_')).join(' ');

/** Rejects with the difference unless each query has its `samples` after the last scrape. */
export async function expectSamples(
  all: readonly Series[],
  queries: readonly { expr: string; samples: readonly [labels: object, value: number][] }[],
  rule_files: readonly string[] = [],
): Promise<void> {
  const interval = `${intervalSeconds}s`;
  const eval_time = `${(all[0].values.length - 1) * intervalSeconds}s`;
  const test = {
    interval,
    input_series: all.map(({ name, labels, values }) => ({
      series: name + selectorOf(labels),
      values: notationOf(values),
    })),
    promql_expr_test: queries.map(({ expr, samples }) => ({
      expr,
      eval_time,
      exp_samples: samples.map(([labels, value]) => ({ labels: selectorOf(labels), value })),
    })),
  };
  const file = join(newFolder(), 'test.yml');
  writeFileSync(file, JSON.stringify({ rule_files, evaluation_interval: interval, tests: [test] }));
  await runProgram('promtool', ['test', 'rules', file]);
}

/** Rejects unless exactly these alerts have fired at some time. Each is given as its name and its labels of `by`. */
export function expectFired(
  all: readonly Series[],
  alerts: readonly object[],
  by: readonly string[] = [],
): Promise<void> {
  const expr = `max by (${['alertname', ...by]}) (max_over_time(ALERTS{alertstate="firing"}[1d]))`;
  return expectSamples(
    all,
    [{ expr, samples: alerts.map((labels) => [labels, 1]) }],
    [example('prometheus/alerts.yml')],
  );
}
