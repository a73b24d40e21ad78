import { Counter, Gauge, type Registry, type RegistryContentType } from 'prom-client';
import type { MetricDefinition } from './catalogue.js';
import { type Instruments, knownLabels, type Labels, type Reading } from './instruments.js';
import { type MetricOptions, QuickCounter, QuickHistogram, type Recorder } from './recording.js';

type AnyMetric = Counter | Gauge | QuickHistogram;

/** Metrics in a `prom-client` registry. Nodes that share a registry share each metric, and differ in their labels. */
export class PrometheusInstruments implements Instruments {
  readonly #removers: (() => void)[] = [];
  readonly #forgetters = new Map<string, ((labels: Labels) => void) | undefined>();
  readonly #registry: Registry<RegistryContentType>;
  readonly #prefix: string;
  readonly #common: Labels;

  constructor(registry: Registry<RegistryContentType>, prefix: string, common: Labels) {
    this.#registry = registry;
    this.#prefix = prefix;
    this.#common = common;
  }

  observe(name: string, definition: MetricDefinition, read: () => readonly Reading[]): void {
    const readers = readersOf(this.#metric(name, definition, definition.type === 'counter' ? Counter : Gauge));
    const one = { common: this.#common, read };
    readers.add(one);
    this.#removers.push(() => readers.delete(one));
  }

  counter(name: string, definition: MetricDefinition): Recorder {
    return this.#metric(name, definition, QuickCounter).recorder(this.#common, knownLabels(definition));
  }

  histogram(name: string, definition: MetricDefinition): Recorder {
    const record = this.#metric(name, definition, QuickHistogram).recorder(this.#common, knownLabels(definition));
    this.#forgetters.set(name, record.forget);
    return record;
  }

  forget(name: string, labels: Labels): void {
    this.#forgetters.get(name)?.(labels);
  }

  remove(): void {
    for (const remove of this.#removers.splice(0)) remove();
  }

  #metric<M extends AnyMetric>(name: string, definition: MetricDefinition, Kind: new (options: MetricOptions) => M): M {
    const fullName = this.#prefix + name;
    const existing = this.#registry.getSingleMetric(fullName);
    // Another node has already registered this metric.
    if (existing !== undefined) return existing as unknown as M;
    const { help, labels = [], buckets = [] } = definition;
    const labelNames = [...Object.keys(this.#common), ...labels];
    return new Kind({ name: fullName, help, labelNames, registers: [this.#registry], buckets: [...buckets] });
  }
}

interface Reader {
  readonly common: Labels;
  read(): readonly Reading[];
}

const readers = new WeakMap<Counter | Gauge, Set<Reader>>();

/** The callbacks that supply a metric's values at each scrape, one per node. */
function readersOf(metric: Counter | Gauge): Set<Reader> {
  const existing = readers.get(metric);
  if (existing !== undefined) return existing;
  const made = new Set<Reader>();
  readers.set(metric, made);
  // `prom-client` calls `collect` before each read, and accepts it on the instance as well as in the options.
  Object.assign(metric, {
    collect() {
      metric.reset();
      for (const { common, read } of made) {
        for (const { value, labels } of read()) {
          const all = { ...common, ...labels };
          if (metric instanceof Counter) metric.inc(all, value);
          else metric.set(all, value);
        }
      }
    },
  });
  return made;
}
