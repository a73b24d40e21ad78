import { trace } from '@opentelemetry/api';
import { InMemorySpanExporter, type ReadableSpan, SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';
import type { LoggingConfig, MetricsConfig, TracingConfig } from '@raft/config';
import { expect } from 'vitest';
import { type Line, recordingLogger } from '../../../../tooling/vitest/recording-logger.ts';
import { serving, statusOf } from '../support/admin.js';
import { after, Cluster } from '../support/cluster.js';
import type { Observations } from './observation.js';

/** The metrics page of a leader that has applied one command. */
async function pageOf(metrics: MetricsConfig): Promise<string | undefined> {
  const cluster = await Cluster.of(1, { observability: { metrics: { enabled: true, ...metrics } } });
  const node = await cluster.leader();
  await node.apply(1);
  return (await node.metrics())?.body;
}

export const metrics: Observations<MetricsConfig> = {
  enabled: [
    'there are metrics',
    async () => {
      expect(await pageOf({})).toContain('raft_operations_total{cluster="default",node="a"} 1\n');
      expect(await pageOf({ enabled: false })).toBeUndefined();
    },
  ],
  collection_interval: [
    'speeds and percentiles are about that time',
    async () => {
      const cluster = await Cluster.of(1, { observability: { metrics: { collection_interval: '5s' } } });
      const node = await cluster.leader();
      await node.apply(1);
      await after(4_000);
      expect(node.stats().operationsPerSecond).toBeGreaterThan(0);
      await after(3_000);
      expect(node.stats().operationsPerSecond).toBe(0);
    },
  ],
  names: [
    "go selects Forge's prefix and its extra names",
    async () => {
      expect(await pageOf({ names: 'go' })).toContain('forge_consensus_operations_per_sec{');
      expect(await pageOf({ names: 'go', prefix: 'raft_' })).toContain('raft_operations_failed{');
      expect(await pageOf({})).not.toContain('operations_per_sec');
    },
  ],
  prefix: [
    'every name begins with it',
    async () => {
      const names = (await pageOf({ prefix: 'orders_' }))!.match(/(?<=# HELP )\w+/g)!;
      expect(names.filter((name) => !name.startsWith('orders_'))).toEqual([]);
    },
  ],
  enable_detailed_metrics: [
    'there are histograms',
    async () => {
      expect(await pageOf({})).toContain('raft_apply_duration_seconds_bucket{');
      expect(await pageOf({ enable_detailed_metrics: false })).not.toContain('_bucket{');
    },
  ],
};

/** The spans of a node that is elected and applies ten commands. */
async function spansWith(tracing: TracingConfig): Promise<ReadableSpan[]> {
  const exporter = new InMemorySpanExporter();
  const provider = new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] });
  trace.setGlobalTracerProvider(provider);
  try {
    const cluster = await Cluster.of(1, { observability: { tracing: { enabled: true, ...tracing } } });
    const node = await cluster.leader();
    for (let i = 0; i < 10; i++) await node.apply(1);
    return exporter.getFinishedSpans();
  } finally {
    trace.disable();
  }
}

const commandsAmong = (spans: readonly ReadableSpan[]): number =>
  spans.filter(({ name }) => name === 'raft command').length;

export const tracing: Observations<TracingConfig> = {
  enabled: [
    'there are spans',
    async () => {
      expect((await spansWith({})).map(({ name }) => name)).toContain('raft election');
      expect(await spansWith({ enabled: false })).toEqual([]);
    },
  ],
  service_name: [
    'the spans are of a tracer of that name',
    async () => {
      const scopes = (await spansWith({ service_name: 'orders' })).map(
        ({ instrumentationScope }) => instrumentationScope,
      );
      expect(new Set(scopes.map(({ name }) => name))).toEqual(new Set(['orders']));
    },
  ],
  sample_rate: [
    'that share of the commands begins a trace',
    async () => {
      expect(commandsAmong(await spansWith({ sample_rate: 1 }))).toBe(10);
      expect(commandsAmong(await spansWith({ sample_rate: 0 }))).toBe(0);
    },
  ],
};

/** The log of a node until it is leader. */
async function linesWith(logging: LoggingConfig): Promise<Line[]> {
  const lines: Line[] = [];
  const cluster = await Cluster.of(2, { observability: { logging } }, { logger: recordingLogger(lines) });
  await cluster.leader();
  return lines;
}

/** The same as text. */
async function textWith(logging: LoggingConfig): Promise<string[]> {
  const lines: string[] = [];
  const logTo = { write: (line: string) => lines.push(line) };
  const cluster = await Cluster.of(1, { observability: { logging } }, { logTo });
  await cluster.leader();
  return lines;
}

export const logging: Observations<LoggingConfig> = {
  level: [
    'lines below it are not written',
    async () => {
      const levels = async (level: 'info' | 'warn') => new Set((await linesWith({ level })).map((line) => line.level));
      expect(await levels('info')).toContain('info');
      expect(await levels('warn')).not.toContain('info');
    },
  ],
  audit: [
    'only the chosen records of the audit log are written',
    async () => {
      const written = async (audit: LoggingConfig['audit']) => {
        const token = 'a'.repeat(32);
        const tokens = [{ name: 'ops', role: 'admin', token }];
        const { node, url, lines } = await serving(
          { enable_auth: true, tokens },
          { observability: { logging: { audit } } },
        );
        await node.apply(1);
        expect(await statusOf(`${url}/snapshot`, token, 'POST')).toBe(200);
        expect(await statusOf(`${url}/snapshot`, 'wrong', 'POST')).toBe(401);
        return lines.filter(({ fields }) => fields.audit !== undefined).length;
      };
      expect([await written('all'), await written('denied'), await written('none')]).toEqual([2, 1, 0]);
    },
  ],
  enable_structured: [
    'lines are JSON, or for people',
    async () => {
      const objects = (await textWith({})).map((line): unknown => JSON.parse(line));
      expect(objects).toContainEqual(expect.objectContaining({ level: 'info', nodeId: 'a' }));
      expect((await textWith({ enable_structured: false }))[0]).toMatch(/^\[.+\] WARN: the given configuration: .+\n$/);
    },
  ],
  log_raft_details: [
    'there is a line for every message between nodes',
    async () => {
      const messages = async (log_raft_details: boolean) => {
        const lines = await linesWith({ log_raft_details });
        return lines.filter(({ message }) => message.startsWith('sent ')).length;
      };
      expect(await messages(true)).toBeGreaterThan(0);
      expect(await messages(false)).toBe(0);
    },
  ],
};
