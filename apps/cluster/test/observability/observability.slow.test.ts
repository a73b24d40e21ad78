import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { until } from '@raft/cli/launcher';
import { metrics } from '@raft/observability';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { attributeOf, type Span } from '../../../../tooling/examples/collector.mjs';
import { whyNoService } from '../../../../tooling/services/index.mjs';
import { requestJson } from '../../dist/launcher/http-client.js';
import { inFolder } from '../programs.ts';
import { admin, ObservedCluster, whyNoSlowDisk, withSlowDisk } from './observed-cluster.ts';
import { nothingDone } from './truth.ts';

const missing = await whyNoService('prometheus');
/** Adds the tests that take minutes. */
const isWhole = process.env.RAFT_OBSERVABILITY_ALL === '1';

describe.skipIf(missing !== undefined)('the example cluster under a real Prometheus', () => {
  let observed: ObservedCluster;
  let close: () => void = () => undefined;
  let closed: Promise<void>;
  beforeAll(async () => {
    const opened = new Promise<void>((resolve, reject) => {
      closed = inFolder(async (folder) => {
        observed = await ObservedCluster.start(folder);
        resolve();
        await new Promise<void>((end) => {
          close = end;
        });
        await observed.stop();
      });
      closed.catch(reject);
    });
    await opened;
  }, 180_000);
  afterAll(async () => {
    close();
    await closed;
  }, 60_000);

  test('every metric is true', async () => {
    await observed.use(5);
    await observed.compare();
    const [sent, received] = await Promise.all(
      ['sent', 'received'].map((direction) => {
        return observed.prometheus.ask(
          `sum(raft_transport_messages_total{direction="${direction}",type="appendRequest"})`,
        );
      }),
    );
    expect(received?.[0]?.values[0]).toBeGreaterThan(0);
    expect(received?.[0]?.values).toEqual(sent?.[0]?.values);
  }, 120_000);

  test('one trace shows a write through three processes, and one request id is in all their logs, without the value', async () => {
    const follower = await observed.follower();
    const leader = await observed.cluster.leader();
    const traceId = randomBytes(16).toString('hex');
    const spanId = randomBytes(8).toString('hex');
    const headers = { traceparent: `00-${traceId}-${spanId}-01`, 'x-request-id': `request-${spanId}` };
    const rows = ['a', 'b'].map((key) => ({ key, value: `secret-${spanId}` }));
    await requestJson(`${follower.url}/kv`, { method: 'POST', body: rows, headers });
    observed.done.get(follower.id)!.writes += 1;

    const ids = observed.cluster.members.map(({ id }) => id);
    const others = ids.filter((id) => id !== leader.id);
    const steps = [
      `raft forward ${follower.id} ${leader.id}`,
      ...ids.flatMap((id) => [`raft append ${id}`, `raft commit ${id}`, `raft apply ${id}`]),
      ...others.map((id) => `raft replicate ${leader.id} ${id}`),
    ].sort();
    const inTrace = (): Span[] => observed.collector.spans.filter((span) => span.traceId === traceId);
    // The request, and for each of its two commands a span with all steps.
    await until('the whole trace', () => (inTrace().length >= 3 + 2 * steps.length ? true : undefined));
    const name = (span: Span): string =>
      [span.name, attributeOf(span, 'raft.node'), attributeOf(span, 'raft.peer')].join(' ').trim();
    const below = (parent: string | undefined): Span[] => inTrace().filter((span) => span.parentSpanId === parent);
    const [request, ...more] = below(spanId);
    expect(more).toEqual([]);
    expect(name(request!)).toBe(`POST ${follower.id}`);
    const commands = below(request?.spanId);
    expect(commands.map(({ name: own }) => own)).toEqual(['raft command', 'raft command']);
    for (const command of commands) expect(below(command.spanId).map(name).sort()).toEqual(steps);
    const appends = inTrace().filter((span) => name(span) === `raft append ${leader.id}`);
    const batch = observed.collector.spans.find((span) => {
      return span.name === 'raft append batch' && span.links?.some((link) => link.spanId === appends[0]?.spanId);
    });
    expect(batch?.links?.map((link) => link.spanId).sort()).toEqual(appends.map((span) => span.spanId).sort());

    for (const { id, files } of observed.cluster.members) {
      const log = readFileSync(files.log, 'utf8');
      const lines = log.split('\n').filter((line) => line.includes(`"request-${spanId}"`));
      const messages = lines.map((line) => (JSON.parse(line) as { message: string }).message);
      expect(messages, id).toEqual(expect.arrayContaining(['command written', 'command committed', 'command applied']));
      expect(log).not.toContain(`secret-${spanId}`);
    }
  }, 60_000);

  test('every metric is true after the leader was killed, and when it is back', async () => {
    const leader = await observed.cluster.leader();
    await leader.kill();
    await observed.cluster.leader();
    await observed.use(3);
    await leader.start();
    observed.done.set(leader.id, nothingDone());
    await observed.cluster.leader();
    await observed.use(3);
    await observed.compare();
    for (const [name, { type }] of Object.entries(metrics)) {
      const counter = type === 'counter' ? name : `${name}_count`;
      if (type === 'gauge') continue;
      const resets = await observed.prometheus.ask(`max by (node) (resets(raft_${counter}[1h]))`);
      for (const { labels, values } of resets) {
        expect(values[0], `${counter} of ${labels.node}`).toBeLessThanOrEqual(labels.node === leader.id ? 1 : 0);
      }
    }
  }, 180_000);

  // By default this is a sample: the rest is not there at all then.
  if (!isWhole) return;
  describe('and all the rest', () => {
    test('every metric is true after a snapshot', async () => {
      const leader = await observed.cluster.leader();
      await admin(leader, '/snapshot', {});
      observed.done.get(leader.id)!.snapshots += 1;
      await observed.use(3);
      await observed.compare();
    }, 120_000);

    test('a slow disk shows on its node, and on no other', async () => {
      expect(whyNoSlowDisk()).toBeUndefined();
      const slow = await observed.follower();
      const delayMs = 200;
      const before = Date.now();
      await withSlowDisk(slow.pid!, delayMs, async () => {
        await observed.use(5);
        await observed.prometheus.hasLooked([slow.id]);
      });
      const window = `[${Math.ceil((Date.now() - before) / 1_000)}s]`;
      const name = 'raft_storage_sync_seconds';
      const means = await observed.prometheus.ask(`rate(${name}_sum${window}) / rate(${name}_count${window})`);
      const meanMs = new Map(means.map(({ labels, values: [mean = 0] }) => [labels.node, 1_000 * mean]));
      expect(meanMs.get(slow.id)).toBeGreaterThan(0.8 * delayMs);
      for (const { id } of observed.running) if (id !== slow.id) expect(meanMs.get(id)).toBeLessThan(delayMs / 2);
      await observed.compare();
    }, 180_000);

    test('every metric is true after a member was added', async () => {
      const changes = 'raft_config_changes_total';
      const before = await observed.prometheus.ask(changes);
      const [added] = observed.fourth.members;
      const { id, host: address, raftPort: port } = added!.member;
      await observed.fourth.start();
      observed.done.set(id, nothingDone());
      await admin(await observed.cluster.leader(), '/nodes/add?timeout=90s', { node_id: id, address, port });
      await observed.use(3);
      await observed.compare();
      const grown = (await observed.prometheus.ask(changes)).flatMap(({ labels, values: [now = 0] }) => {
        const earlier = before.find((one) => one.labels.node === labels.node)?.values[0];
        return earlier === undefined ? [] : [now - earlier];
      });
      expect(grown).toHaveLength(3);
      expect(grown[0]).toBeGreaterThan(0);
      expect(new Set(grown).size).toBe(1);
    }, 180_000);

    test('every query of the dashboard has found something', async () => {
      const queries = dashboardQueries();
      const empty: string[] = [];
      for (const query of queries) {
        const found = await observed.prometheus.since(observed.startedAt, query);
        if (!found.some(({ values }) => values.some(Number.isFinite))) empty.push(query);
      }
      expect(empty).toEqual([]);
    }, 120_000);

    test('every alert looks at something that is there, and only those fired that had to', async () => {
      const rules = alertRules();
      for (const { alert, expr } of rules) {
        await observed.prometheus.since(observed.startedAt, expr);
        // These checks exist only while they fail.
        for (const [selector] of expr
          .replace(/\{check="(state-hashes|config-reload)"\}/, '')
          .matchAll(/raft_[a-z_]+(\{[^}]*\})?/g)) {
          const found = await observed.prometheus.since(observed.startedAt, selector);
          expect(found.length, `${alert}: ${selector}`).toBeGreaterThan(0);
        }
      }
      const names = async () => {
        const fired = await observed.prometheus.since(observed.startedAt, 'ALERTS{alertstate="firing"}');
        return fired.map(({ labels }) => `${labels.alertname} ${labels.node ?? ''}`).sort();
      };
      // The certificates end in ten days, and the fourth node was told not to wait for its disk.
      await expect
        .poll(names, { timeout: 90_000, interval: 1_000 })
        .toEqual([
          ...observed.running.map(({ id }) => `RaftCertificateExpiring ${id}`),
          `RaftSyncWritesOff ${observed.fourth.members[0]?.id}`,
        ]);
    }, 120_000);
  });
});

const readExample = (path: string): string =>
  readFileSync(new URL(`../../../../examples/${path}`, import.meta.url), 'utf8');

/** As Grafana asks them, with everything selected. */
function dashboardQueries(): string[] {
  const { panels: top } = JSON.parse(readExample('grafana/consensus-dashboard.json'));
  // This cluster has no state machines of its own, and no zones.
  const panels = top.flatMap((panel) => (panel.title === 'State machines of your own' ? [] : (panel.panels ?? panel)));
  const variables = { $cluster: '.*', $namespace: '.*', $job: '.*', $node: '.*', $__rate_interval: '5s' };
  return panels.flatMap(({ title, targets = [] }) => {
    if (title === 'Voters by zone') return [];
    return targets.map(({ expr }) => {
      const named = expr.replaceAll(`\${prefix}`, 'raft_').replaceAll(':30s]', ':1s]');
      return Object.entries(variables).reduce((query, [name, value]) => query.replaceAll(name, value), named);
    });
  });
}

function alertRules(): readonly { readonly alert: string; readonly expr: string }[] {
  const { groups } = parse(readExample('prometheus/alerts.yml')) as {
    readonly groups: readonly { readonly rules: readonly { readonly alert: string; readonly expr: string }[] }[];
  };
  return groups.flatMap(({ rules }) => rules);
}
