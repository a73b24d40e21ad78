import { Counter, Histogram, type Registry, type RegistryContentType } from 'prom-client';
import type { Labels } from './instruments.js';

/** Counts or observes a value. */
export type Recorder = (value: number, labels?: Labels) => void;

interface Forgetting {
  /** Drops the series with these labels. */
  forget(labels: Labels): void;
}

function keyOf(labels: Labels | undefined): string {
  let key = '';
  for (const name in labels) key += `${labels[name]}\n`;
  return key;
}

/**
 * The state of each label set. `prom-client` validates, sorts and hashes the labels at every `inc` and `observe`, which
 * costs more than the recording itself. These calls are on the write path, so the series are cached here.
 */
class Series<T> {
  readonly #all = new Map<string, { readonly labels: Labels; readonly state: T }>();
  readonly #make: () => T;

  constructor(make: () => T) {
    this.#make = make;
  }

  /** Returns the lookup for one node. `common` labels are on all of its series; `known` label sets start at 0. */
  finder(common: Labels, known: readonly Labels[]): ((labels?: Labels) => T) & Forgetting {
    const found = new Map<string, T>();
    const find = (labels?: Labels): T => {
      const key = keyOf(labels);
      let state = found.get(key);
      if (state === undefined) {
        state = this.#of({ ...common, ...labels });
        found.set(key, state);
      }
      return state;
    };
    // Prometheus takes a series' first sample as its baseline, so an increase shows only if the series starts at 0.
    for (const labels of known) find(labels);
    const forget = (labels: Labels): void => {
      found.delete(keyOf(labels));
      this.#all.delete(JSON.stringify({ ...common, ...labels }));
    };
    return Object.assign(find, { forget });
  }

  #of(labels: Labels): T {
    const key = JSON.stringify(labels);
    const found = this.#all.get(key) ?? { labels, state: this.#make() };
    this.#all.set(key, found);
    return found.state;
  }

  list(): readonly { readonly labels: Labels; readonly state: T }[] {
    return [...this.#all.values()];
  }
}

/** A `prom-client` counter that counts in a `Series`, and copies its values at each scrape. */
export class QuickCounter extends Counter {
  readonly #series = new Series(() => ({ count: 0 }));

  recorder(common: Labels, known: readonly Labels[]): Recorder {
    const find = this.#series.finder(common, known);
    return (value, labels) => {
      find(labels).count += value;
    };
  }

  /** Called by `prom-client` before each read. */
  collect(): void {
    super.reset();
    for (const { labels, state } of this.#series.list()) this.inc({ ...labels }, state.count);
  }
}

export interface MetricOptions {
  readonly name: string;
  readonly help: string;
  readonly labelNames: string[];
  readonly registers: Registry<RegistryContentType>[];
  /** Bucket bounds; used by histograms only. */
  readonly buckets: number[];
}

interface Buckets {
  /** One count per bound, and a last one for larger values. */
  readonly counts: number[];
  sum: number;
}

/** A `prom-client` histogram that keeps its buckets in a `Series`, and reports them at each scrape. */
export class QuickHistogram extends Histogram {
  readonly #series: Series<Buckets>;
  readonly #options: MetricOptions;

  constructor(options: MetricOptions) {
    super(options);
    this.#options = options;
    this.#series = new Series(() => ({ counts: [0, ...options.buckets].fill(0), sum: 0 }));
  }

  recorder(common: Labels, known: readonly Labels[]): Recorder & Forgetting {
    const find = this.#series.finder(common, known);
    const { buckets } = this.#options;
    const record: Recorder = (value, labels) => {
      const state = find(labels);
      let at = 0;
      while (at < buckets.length && value > buckets[at]!) at++;
      state.counts[at]! += 1;
      state.sum += value;
    };
    return Object.assign(record, { forget: find.forget });
  }

  override get(): ReturnType<Histogram['get']> {
    // `prom-client` declares `type` as a number, but uses a string.
    return this.#read() as Promise<unknown> as ReturnType<Histogram['get']>;
  }

  /** `prom-client` prefers this method to `get` when it renders text. */
  getForPromString(): ReturnType<Histogram['get']> {
    return this.get();
  }

  async #read() {
    const { name, help, buckets } = this.#options;
    const values = this.#series.list().flatMap(({ labels, state: { counts, sum } }) => {
      let count = 0;
      const upTo = counts.map((own, i) => {
        count += own;
        return { metricName: `${name}_bucket`, labels: { le: buckets[i] ?? '+Inf', ...labels }, value: count };
      });
      const sums = { metricName: `${name}_sum`, labels, value: sum };
      return [...upTo, sums, { metricName: `${name}_count`, labels, value: count }];
    });
    return { name, help, type: 'histogram', aggregator: 'sum', values };
  }
}
