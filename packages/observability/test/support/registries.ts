import { Registry as Successor } from '@prometheus-io/client';
import { type Instrumentation, instrument, type ObservedNode } from '@raft/observability';
import { Registry } from 'prom-client';

declare const node: ObservedNode;

instrument(node, { registry: new Successor(), prefix: 'app_' });
export const wrapper: typeof instrument = (one, options) => instrument(one, options);
export const usual: ReturnType<typeof instrument> = instrument(node, { registry: new Registry() });
export const named: Instrumentation = usual;
instrument(node, { registry: new Registry() }).registry.setContentType(Registry.OPENMETRICS_CONTENT_TYPE);
// @ts-expect-error: it is no registry
instrument(node, { registry: {} });
