import type { Meter, ObservableCallback, ObservableCounter, ObservableGauge } from '@opentelemetry/api';
import type { MetricDefinition, MetricName } from './catalogue.js';
import { type Instruments, knownLabels, type Labels, type Reading } from './instruments.js';

/** Sends metrics to the application's OpenTelemetry SDK. */
export class OpenTelemetryInstruments implements Instruments {
  readonly #removers: (() => void)[] = [];
  readonly #meter: Meter;
  readonly #prefix: string;
  readonly #common: Labels;

  constructor(meter: Meter, prefix: string, common: Labels) {
    this.#meter = meter;
    this.#prefix = prefix;
    this.#common = common;
  }

  observe(name: string, { type, help }: MetricDefinition, read: () => readonly Reading[]): void {
    const options = { description: help };
    const fullName = this.#prefix + name;
    const instrument: ObservableCounter | ObservableGauge =
      type === 'counter'
        ? this.#meter.createObservableCounter(fullName, options)
        : this.#meter.createObservableGauge(fullName, options);
    const readAll = name === ('health_status' satisfies MetricName) ? withClearedChecks(read) : read;
    const callback: ObservableCallback = (result) => {
      for (const { value, labels } of readAll()) result.observe(value, { ...this.#common, ...labels });
    };
    instrument.addCallback(callback);
    this.#removers.push(() => instrument.removeCallback(callback));
  }

  counter(name: string, definition: MetricDefinition): (value: number, labels?: Labels) => void {
    const instrument = this.#meter.createCounter(this.#prefix + name, { description: definition.help });
    for (const labels of knownLabels(definition)) instrument.add(0, { ...this.#common, ...labels });
    return (value, labels) => instrument.add(value, { ...this.#common, ...labels });
  }

  histogram(name: string, { help, buckets }: MetricDefinition): (value: number, labels?: Labels) => void {
    const advice = buckets === undefined ? {} : { advice: { explicitBucketBoundaries: [...buckets] } };
    const instrument = this.#meter.createHistogram(this.#prefix + name, { description: help, ...advice });
    return (value, labels) => instrument.record(value, { ...this.#common, ...labels });
  }

  remove(): void {
    for (const remove of this.#removers.splice(0)) remove();
  }
}

/** Reports 0 for a check that the node no longer lists, because the SDK would repeat its last value. */
function withClearedChecks(read: () => readonly Reading[]): () => readonly Reading[] {
  const cleared = new Map<string | undefined, Reading>();
  return () => {
    const readings = read();
    // A node that has failed or stopped lists no check, and is not healthy for that.
    if (readings.length === 0) return readings;
    const all = new Map(cleared);
    for (const reading of readings) {
      all.set(reading.labels?.check, reading);
      cleared.set(reading.labels?.check, { ...reading, value: 0 });
    }
    return [...all.values()];
  };
}
