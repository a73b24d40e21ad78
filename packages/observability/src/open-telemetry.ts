import type { Meter, ObservableCallback, ObservableCounter, ObservableGauge } from '@opentelemetry/api';
import type { MetricDefinition, MetricName } from './catalogue.js';
import { type Instruments, knownLabels, type Labels, type Reading } from './instruments.js';

type Read = () => readonly Reading[];

const nothing: Read = () => [];

/** A 0 would say that a node which has failed or stopped is healthy, or does not sync its writes. */
const keptAfterStop: ReadonlySet<string> = new Set(['health_status', 'sync_writes'] satisfies MetricName[]);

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

  observe(name: string, { type, help }: MetricDefinition, read: Read): void {
    const options = { description: help };
    const fullName = this.#prefix + name;
    const instrument: ObservableCounter | ObservableGauge =
      type === 'counter'
        ? this.#meter.createObservableCounter(fullName, options)
        : this.#meter.createObservableGauge(fullName, options);
    const readAll = type === 'counter' ? (from: Read) => from() : withEndedSeries(name);
    let source = read;
    const callback: ObservableCallback = (result) => {
      for (const { value, labels } of readAll(source)) result.observe(value, { ...this.#common, ...labels });
      // Not at once: the SDK is iterating over its callbacks, and would skip the next one.
      if (source === nothing) queueMicrotask(() => instrument.removeCallback(callback));
    };
    instrument.addCallback(callback);
    // The callback stays for one more collection, which ends its series.
    this.#removers.push(() => {
      source = nothing;
    });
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

/** Adds a 0 for each series of a gauge that has ended since the last collection, because the SDK would repeat its last value. */
function withEndedSeries(name: string): (read: Read) => readonly Reading[] {
  let previous: readonly Reading[] = [];
  const keyOf = ({ labels }: Reading): string => JSON.stringify(labels ?? {});
  return (read) => {
    const readings = read();
    if (readings.length === 0 && keptAfterStop.has(name)) return readings;
    const current = new Set(readings.map(keyOf));
    const ended = previous.filter((reading) => !current.has(keyOf(reading)));
    previous = readings;
    return [...readings, ...ended.map((reading) => ({ ...reading, value: 0 }))];
  };
}
