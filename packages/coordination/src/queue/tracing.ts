/** Carries the trace context from a push to its handler. */
import type { ApplyOptions } from '@raft/core';
import { isTraceparent, pollFeatures, supports } from '@raft/kv/internal';
import { hasTracing, type RunSpan } from '../background.js';
import type { Kv } from '../keys.js';
import { loadOpenTelemetry } from '../load-opentelemetry.cjs';
import type { QueueApi } from './api.js';
import type { Job } from './types.js';

/** The active span as a W3C `traceparent`. */
function activeTrace(): string | undefined {
  if (!hasTracing()) return undefined;
  const { trace, context } = loadOpenTelemetry();
  const span = trace.getSpanContext(context.active());
  if (span === undefined || !trace.isSpanContextValid(span)) return undefined;
  const text = `00-${span.traceId}-${span.spanId}-0${span.traceFlags & 1}`.toLowerCase();
  return isTraceparent(text) ? text : undefined;
}

/** Each client's first poll of the cluster's version, which its pushes wait for. Undefined once the poll has ended. */
const firstPolls = new WeakMap<Kv, Promise<unknown> | undefined>();

/** Polls until the cluster lets jobs carry a trace. */
export function probeVersion({ kv }: QueueApi): void {
  if (supports(kv, 'jobTraces')) return;
  const answered = pollFeatures(kv)?.then(() => firstPolls.set(kv, undefined));
  if (!firstPolls.has(kv)) firstPolls.set(kv, answered);
}

/** The trace context for a push. Omitted with a caller's own session, which needs a retry to have identical bytes. */
export function traceOf(api: QueueApi, call?: ApplyOptions): string | undefined {
  const trace = isTraceparent(call?.trace) ? call.trace : activeTrace();
  if (trace === undefined || call?.session) return undefined;
  probeVersion(api);
  return trace;
}

/** The client's first request for the cluster's application version while it is pending; otherwise undefined. */
export const firstProbe = ({ kv }: QueueApi): Promise<unknown> | undefined => firstPolls.get(kv);

export function spanOf(queue: string, { id, attempt, trace }: Job<unknown>): RunSpan {
  const attributes = {
    'messaging.system': 'raft',
    'messaging.destination.name': queue,
    'messaging.message.id': id,
    'raft.job.attempt': attempt,
  };
  return { name: `process ${queue}`, kind: 'CONSUMER', attributes, parent: trace };
}
