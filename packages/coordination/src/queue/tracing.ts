/**
 * Carries the trace context from a push to its handler. A process without an OpenTelemetry SDK loads nothing for it.
 */
import type { ApplyOptions } from '@raft/core';
import { isTraceparent } from '@raft/kv/internal';
import type { Kv } from '../keys.js';
import { type QueueApi, versionOf } from './api.js';
import { errorText } from './errors.js';
import { loadOpenTelemetry } from './load-opentelemetry.cjs';
import type { Job } from './types.js';

/** All copies of the API share their SDK through this global. */
const registry = Symbol.for('opentelemetry.js.api.1');

export const hasTracing = (): boolean => registry in globalThis;

/** The active span as a W3C `traceparent`. */
function activeTrace(): string | undefined {
  if (!hasTracing()) return undefined;
  const { trace, context } = loadOpenTelemetry();
  const span = trace.getSpanContext(context.active());
  if (span === undefined || !trace.isSpanContextValid(span)) return undefined;
  const text = `00-${span.traceId}-${span.spanId}-0${span.traceFlags & 1}`.toLowerCase();
  return isTraceparent(text) ? text : undefined;
}

const [probeEveryMs, probeTimeoutMs] = [10_000, 1_000];
/** The requests for a cluster's version that are under way, and when the last one was sent. */
const probes = new WeakMap<Kv, { readonly at: number; first: Promise<unknown> | undefined }>();

/**
 * Polls the cluster's version, because jobs can carry a trace only from version 4. Pushes wait for the first poll only.
 */
export function probeVersion({ kv, version }: QueueApi): void {
  const last = probes.get(kv);
  if (version >= 4 || (last !== undefined && kv.clock.now() - last.at < probeEveryMs)) return;
  const answered = versionOf(kv, { timeoutMs: probeTimeoutMs }).catch(() => {});
  const probe = { at: kv.clock.now(), first: last === undefined ? answered : undefined };
  probes.set(kv, probe);
  void answered.then(() => {
    probe.first = undefined;
  });
}

/** The trace context for a push. Omitted with a caller's own session, which needs a retry to have identical bytes. */
export function traceOf(api: QueueApi, call?: ApplyOptions): string | undefined {
  const trace = isTraceparent(call?.trace) ? call.trace : activeTrace();
  if (trace === undefined || call?.session) return undefined;
  probeVersion(api);
  return trace;
}

/** Undefined unless the first request for the version is under way. */
export const firstProbe = ({ kv }: QueueApi): Promise<unknown> | undefined => probes.get(kv)?.first;

/** Runs a handler in a span that is a child of the span that has pushed its job. */
export function traced<J extends Job<unknown>>(queue: string, job: J, handler: (job: J) => unknown): unknown {
  if (job.trace === undefined || !hasTracing()) return handler(job);
  const { trace, ROOT_CONTEXT, SpanKind, SpanStatusCode } = loadOpenTelemetry();
  const [, traceId = '', spanId = '', flags = ''] = job.trace.split('-');
  const traceFlags = Number.parseInt(flags, 16);
  const parent = trace.setSpanContext(ROOT_CONTEXT, { traceId, spanId, traceFlags, isRemote: true });
  const attributes = {
    'messaging.system': 'raft',
    'messaging.destination.name': queue,
    'messaging.message.id': job.id,
    'raft.job.attempt': job.attempt,
  };
  const options = { kind: SpanKind.CONSUMER, attributes };
  return trace.getTracer('@raft/coordination').startActiveSpan(`process ${queue}`, options, parent, async (span) => {
    try {
      return await handler(job);
    } catch (error) {
      span.setStatus({ code: SpanStatusCode.ERROR, message: errorText(error).split('\n')[0]! });
      throw error;
    } finally {
      span.end();
    }
  });
}
