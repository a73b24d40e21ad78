import { isDeepStrictEqual } from 'node:util';
import { lateLoad } from '@raft/base/internal';
import type { ApplyOptions } from '@raft/core';
import type { Instrumentation } from '@raft/observability';
import type { CommandTraces } from '@raft/observability/internal';
import type { ResolvedConfig } from '../schema/config.js';
import type { AnyConfiguredNode, Companion, MetricsPage } from './companion.js';
import { load } from './packages.js';

type Tools = Awaited<ReturnType<typeof tools>>;
type Observability = ResolvedConfig['observability'];

/** Loads the optional packages for metrics and traces. */
async function tools() {
  const [observability, opentelemetry] = await Promise.all([load('@raft/observability'), load('@opentelemetry/api')]);
  // The default export: in a bundle that is split into chunks, a CommonJS module has no others.
  return { ...observability, tracers: opentelemetry.default.trace };
}

/** The metrics and traces of a node, as currently configured. */
export class Observation implements Companion {
  #tools: Tools | undefined;
  readonly #loadLate = lateLoad(tools);
  #node: AnyConfiguredNode | undefined;
  #wanted: Partial<Observability> = {};
  #instrumentation: Instrumentation | undefined;
  #commands: CommandTraces | undefined;
  #stopTracing = (): void => {};

  async start(node: AnyConfiguredNode): Promise<void> {
    this.#node = node;
    await this.refresh(node.config);
    this.adopt(node.config);
  }

  async refresh({ observability: { metrics, tracing } }: ResolvedConfig): Promise<void> {
    if (!metrics.enabled && !tracing.enabled) return;
    this.#tools ??= await (this.#node?.state === 'running' ? this.#loadLate() : tools());
  }

  adopt({ observability: { metrics, tracing } }: ResolvedConfig): void {
    const node = this.#node;
    if (node === undefined) return;
    const { metrics: metricsBefore, tracing: tracingBefore } = this.#wanted;
    this.#wanted = { metrics, tracing };
    // Unchanged settings keep their counters.
    if (!isDeepStrictEqual(metrics, metricsBefore)) this.#count(node, metrics);
    if (!isDeepStrictEqual(tracing, tracingBefore)) this.#trace(node, tracing);
  }

  async stop(): Promise<void> {
    this.#instrumentation?.stop();
    this.#stopTracing();
  }

  /** See `ConfiguredNode.metrics`. */
  async metrics(accept?: string): Promise<MetricsPage | undefined> {
    return this.#instrumentation?.metrics(accept);
  }

  async startMetrics(node: AnyConfiguredNode): Promise<void> {
    this.#tools ??= await this.#loadLate();
    if (this.#instrumentation === undefined) this.#count(node, { ...node.config.observability.metrics, enabled: true });
  }

  get isTracing(): boolean {
    return this.#commands !== undefined;
  }

  /** Runs `apply` in the command's trace, if tracing is enabled. */
  follow<T>(options: ApplyOptions | undefined, apply: (options?: ApplyOptions) => Promise<T>): Promise<T> {
    return this.#commands === undefined ? apply(options) : this.#commands.follow(options ?? {}, apply);
  }

  #count(node: AnyConfiguredNode, metrics: Observability['metrics']): void {
    const { enabled, prefix, names, enable_detailed_metrics: detailed } = metrics;
    const options = { prefix, detailed, goNames: names === 'go' };
    this.#instrumentation?.stop();
    this.#instrumentation = enabled ? this.#tools?.instrument(node, options) : undefined;
  }

  #trace(node: AnyConfiguredNode, { enabled, service_name, sample_rate }: Observability['tracing']): void {
    this.#stopTracing();
    this.#stopTracing = () => {};
    this.#commands = undefined;
    if (!enabled || this.#tools === undefined) return;
    const { tracers, CommandTraces, tracingObserver } = this.#tools;
    const tracer = tracers.getTracer(service_name);
    this.#commands = new CommandTraces(tracer, sample_rate);
    this.#stopTracing = node.observe(tracingObserver(tracer, node.nodeId, node.clusterId));
  }
}
