import type { MetricDefinition } from './catalogue.js';

export type Labels = Readonly<Record<string, string>>;

/** One sample of a metric, with its labels. */
export interface Reading {
  readonly value: number;
  readonly labels?: Labels;
}

/** A metrics backend: Prometheus or OpenTelemetry. */
export interface Instruments {
  /** Registers a metric that is read at each scrape. */
  observe(name: string, definition: MetricDefinition, read: () => readonly Reading[]): void;
  /** Registers a counter, and returns the function that increments it. */
  counter(name: string, definition: MetricDefinition): (value: number, labels?: Labels) => void;
  histogram(name: string, definition: MetricDefinition): (value: number, labels?: Labels) => void;
  /** Drops a histogram's series with these labels, if the backend can. */
  forget?(name: string, labels: Labels): void;
  /** Unregisters the callbacks of `observe`. */
  remove(): void;
}

/** The label sets whose series start at 0, because a backend takes the first sample of a series as its baseline. */
export function knownLabels({ labels: [label] = [], values = [] }: MetricDefinition): readonly Labels[] {
  return label === undefined ? [{}] : values.map((value) => ({ [label]: value }));
}
