/**
 * Records the metrics of three real members through a rolling deploy and its rollback, for the tests of the alerts.
 *
 *   node tooling/monitoring/record-deploy.mjs     takes 12 minutes, and replaces rolling-deploy.txt
 *
 * Only metrics that an alert names are kept, so record again when an alert starts to use another.
 */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster } from '../processes/cluster.mjs';
import { intervalSeconds, writeRecording } from './recording.mjs';

const rules = readFileSync(new URL('../../examples/prometheus/alerts.yml', import.meta.url), 'utf8');
const names = new Set(rules.match(/raft_\w+/g));

/** @type {Cluster<typeof import('./member.mjs').methods>} */
const cluster = await Cluster.start(new URL('member.mjs', import.meta.url));

/** The samples of one member; none if it is down. @param {{ adminPort: number }} place */
async function scrape({ adminPort }) {
  const url = `http://127.0.0.1:${adminPort}/consensus/metrics`;
  const text = await fetch(url, { signal: AbortSignal.timeout(10_000) })
    .then((response) => response.text())
    .catch(() => '');
  return [...text.matchAll(/^((\w+)\{.*\}) (\S+)$/gm)]
    .filter(([, , name = '']) => names.has(name))
    .map(([, series = '', , value]) => /** @type {const} */ ([series, Number(value)]));
}

/** @type {Promise<Map<string, number>>[]} */
const rounds = [];
const scrapeAll = async () => new Map((await Promise.all(cluster.places.map(scrape))).flat());
const scraping = setInterval(() => rounds.push(scrapeAll()), intervalSeconds * 1_000);
try {
  await sleep(60_000);
  const ids = cluster.places.map(({ id }) => id);
  for (const id of [...ids, ...ids.toReversed()]) {
    await cluster.member(id).call('stop');
    await cluster.kill(id);
    // As long as a new pod may take. The next member follows so soon that most scrapes find one missing.
    await sleep(40_000);
    await cluster.start(id);
    await sleep(id === ids.at(-1) ? 20_000 : 5_000);
  }
  // Some alerts wait for five minutes.
  await sleep(330_000);
  clearInterval(scraping);
  writeRecording(await Promise.all(rounds));
} finally {
  clearInterval(scraping);
  await cluster.stop();
}
