import type { Meter, ObservableCallback, ObservableCounter, ObservableGauge } from '@opentelemetry/api';
import type { MetricDefinition } from './catalogue.js';
import type { Instruments, Labels, Reading } from './instruments.js';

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
    const callback: ObservableCallback = (result) => {
      for (const { value, labels } of read()) result.observe(value, { ...this.#common, ...labels });
    };
    instrument.addCallback(callback);
    this.#removers.push(() => instrument.removeCallback(callback));
  }

  counter(name: string, { help }: MetricDefinition): (value: number, labels?: Labels) => void {
    const instrument = this.#meter.createCounter(this.#prefix + name, { description: help });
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
