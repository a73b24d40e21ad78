export { type MetricDefinition, type MetricType, metrics } from './catalogue.js';
export { type Instrumentation, type InstrumentOptions, instrument } from './instrument.js';
export type { ObservedNode } from './observed-node.js';
export type { MetricsPage } from './page.js';
export { traceparent } from './traces.js';
