/**
 * `npm run observe`: runs three nodes with light traffic and a Prometheus that scrapes them, until Ctrl-C. Prints the
 * trace of one write.
 */
import { randomBytes } from 'node:crypto';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { requestJson } from '../../apps/cluster/dist/launcher/http-client.js';
import { LocalCluster } from '../../apps/cluster/dist/launcher/local-cluster.js';
import { busyPorts, localMembers } from '../../apps/cluster/dist/launcher/ports.js';
import { startService } from '../services/index.mjs';
import { drawTrace, startCollector } from './collector.mjs';

const interrupted = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interrupted.abort());

const members = localMembers(3, 8_000);
const busy = await busyPorts(members);
if (busy.length > 0) {
  process.stderr.write(`in use by another program: ports ${busy.join(', ')}. Is a cluster running already?\n`);
  process.exit(1);
}

const folder = await mkdtemp(join(tmpdir(), 'raft-observe-'));
const collector = await startCollector();
// A collector named in the environment takes precedence.
const { OTEL_EXPORTER_OTLP_ENDPOINT: own } = process.env;
Object.assign(process.env, { OTEL_EXPORTER_OTLP_ENDPOINT: own ?? collector.url, OTEL_BSP_SCHEDULE_DELAY: '500' });
const cluster = new LocalCluster({
  folder,
  clusterId: 'observed',
  members,
  consensus: () => ({ observability: { tracing: { enabled: true, sample_rate: 0 }, logging: { level: 'debug' } } }),
  onUnexpectedExit: ({ id }, reason) => void process.stderr.write(`${id} has ended: ${reason}\n`),
});

try {
  process.stdout.write('starting three nodes and a Prometheus …\n');
  const read = (/** @type {string} */ name) =>
    readFile(new URL(`../../examples/prometheus/${name}`, import.meta.url), 'utf8');
  const files = { 'prometheus.yml': await read('prometheus.yml'), 'alerts.yml': await read('alerts.yml') };
  const [prometheus] = await Promise.all([startService('prometheus', { files }), cluster.start()]);
  try {
    const leader = await cluster.leader({ signal: interrupted.signal });
    const trace = own === undefined ? await traceOfWrite(leader.id) : `  its spans are at ${own}`;
    process.stdout.write(`
One write through a follower:
${trace}

Prometheus  ${prometheus.url}/graph?g0.expr=rate(raft_operations_total[1m])&g0.tab=0
Alerts      ${prometheus.url}/alerts
Metrics     http://127.0.0.1:8201/consensus/metrics
Logs        ${folder}/node-1/node.log
Grafana     import examples/grafana/consensus-dashboard.json, with ${prometheus.url} as its data source

Try:        kill -9 ${leader.pid}     the leader; then look at raft_is_leader
Ctrl-C stops everything.
`);
    await makeTraffic();
  } finally {
    await prometheus.stop();
  }
} catch (error) {
  if (!interrupted.signal.aborted) throw error;
} finally {
  await cluster.stop();
  collector.stop();
  await rm(folder, { recursive: true, force: true });
}

/** @param {string} leader */
async function traceOfWrite(leader) {
  const follower = cluster.members.find(({ id }) => id !== leader) ?? cluster.member(leader);
  const traceId = randomBytes(16).toString('hex');
  const headers = { traceparent: `00-${traceId}-${randomBytes(8).toString('hex')}-01`, 'x-request-id': 'first-write' };
  await requestJson(`${follower.url}/kv/greeting`, { method: 'PUT', body: 'hello', headers });
  // Each node exports its spans twice a second.
  await sleep(1_500);
  return drawTrace(collector.spans, traceId);
}

/** A few writes and reads per second, spread over all nodes. */
async function makeTraffic() {
  for (let n = 0; !interrupted.signal.aborted; n++) {
    const { url } = cluster.members[n % cluster.members.length] ?? cluster.member('node-1');
    // Requests to a killed node fail; the metrics show it.
    await requestJson(`${url}/kv/n${n % 100}`, { method: 'PUT', body: n }).catch(() => undefined);
    await requestJson(`${url}/kv/n${n % 100}`).catch(() => undefined);
    await sleep(50);
  }
}
