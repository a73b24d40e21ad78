import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { rowOf } from '../lib/compare.mjs';
import { costsOf, costTable } from '../lib/costs.mjs';
import { measure } from '../lib/measure.mjs';
import { rateTable } from '../report/rates.mjs';
import { startEtcd } from '../subjects/etcd.mjs';
import { startHashicorp } from '../subjects/hashicorp.mjs';
import { servicePlans, startService } from '../subjects/service.mjs';

/** @typedef {import('../lib/measure.mjs').Subject} Subject */

/** For the list of suites and the report. */
export const about =
  'Ten writes a second in processes that have just started, without a warm-up, beside etcd 3.5 through its Go client and hashicorp/raft. A window is five times `--seconds` long.';

/** Lets the work of the start end. */
const settleMs = 1_000;

/** Each window has new processes, which run alone. @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run(context) {
  const { folder, rounds, costs, log, bytes: [bytes = 256] = [] } = context;
  const durationMs = 5 * context.windowMs;
  const point = { operation: /** @type {const} */ ('put'), clients: 1, bytes, perSecond: 10 };
  const plans = [
    ...servicePlans(context, ['joinCluster', 'startNode'], 'own'),
    ...servicePlans(context, ['joinCluster'], '@raft/client'),
  ];
  /** @type {((folder: string) => Promise<Subject>)[]} */
  const starts = [
    (own) => startEtcd(own, 'the Go client'),
    (own) => startHashicorp(own, 'tuned'),
    ...plans.map((plan) => (/** @type {string} */ own) => startService(own, plan)),
  ];
  /** By the first subject of each name. @type {Map<Subject, import('../lib/measure.mjs').Sample[]>} */
  const samples = new Map();
  const costRows = [];
  for (let round = 0; round < rounds; round++) {
    log(`round ${round + 1}`);
    for (const start of starts) {
      const subject = await start(mkdtempSync(join(folder, 'lone-')));
      try {
        await sleep(settleMs);
        const first = [...samples.keys()].find(({ name }) => name === subject.name) ?? subject;
        samples.set(first, [...(samples.get(first) ?? []), await measure(subject, point, durationMs)]);
        if (costs && round === 0) costRows.push(...(await costsOf(subject, point, durationMs)));
      } finally {
        await subject.stop();
      }
    }
  }
  const rows = [...samples.keys()].map((subject) => rowOf(subject, point, samples));
  return { data: { rows }, tables: [rateTable(rows), ...(costs ? [costTable(costRows)] : [])] };
}
