import {
  type Context,
  context,
  isSpanContextValid,
  ROOT_CONTEXT,
  type SpanContext,
  SpanStatusCode,
  TraceFlags,
  type Tracer,
  trace,
} from '@opentelemetry/api';
import type { Observer, SpanEnd, TracedStep } from '@raft/core';
import { checkApi, checkSpan } from './lost-spans.js';

// OpenTelemetry's W3C propagator is part of its SDK (`@opentelemetry/core`), and a library should need only the API.
// The API's global propagator is the application's choice and may be B3, while log entries always carry W3C.
const format = /^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$/;

/**
 * The span of `within` as a W3C `traceparent`, for the `trace` option of `apply`. The command's steps on every node
 * then appear in the caller's trace. Empty if there is no sampled span.
 */
export function traceparent(within: Context = context.active()): string {
  const span = trace.getSpanContext(within);
  if (span === undefined || !isSpanContextValid(span) || (span.traceFlags & 1) === 0) return '';
  return `00-${span.traceId}-${span.spanId}-${span.traceFlags.toString(16).padStart(2, '0')}`;
}

function spanContextOf(parent: string): SpanContext | undefined {
  const [, traceId, spanId, flags] = format.exec(parent) ?? [];
  if (traceId === undefined || spanId === undefined || flags === undefined) return undefined;
  return { traceId, spanId, traceFlags: Number.parseInt(flags, 16), isRemote: true };
}

/**
 * Creates spans for each step of a traced command, and for elections, snapshots and membership changes. A step that
 * several traced commands share gets one more span, in its own trace, linked to each command's span.
 */
export function tracingObserver(tracer: Tracer, nodeId: string, clusterId: string): Observer {
  checkApi();
  const common = { 'raft.node': nodeId, 'raft.cluster': clusterId };
  return {
    traced: (steps) => traceSteps(tracer, steps, common),
    spanBegan: ({ name, attributes }) => {
      const span = tracer.startSpan(`raft ${name}`, { attributes: { ...common, ...attributes }, root: true });
      checkSpan(span, tracer);
      return ({ attributes: outcome, error }: SpanEnd) => {
        span.setAttributes(outcome);
        if (error !== null) span.setStatus({ code: SpanStatusCode.ERROR, message: error });
        span.end();
      };
    },
  };
}

type Common = Readonly<Record<string, string>>;

function traceSteps(tracer: Tracer, steps: readonly TracedStep[], common: Common): void {
  const members = steps.flatMap((step) => traceStep(tracer, step, common) ?? []);
  const [first] = steps;
  if (first === undefined || members.length < 2) return;
  const { step, startedAt, durationMs } = first;
  const options = {
    attributes: { ...common, 'raft.commands': members.length },
    links: members.map((context) => ({ context })),
    startTime: startedAt,
    root: true,
  };
  tracer.startSpan(`raft ${step} batch`, options, ROOT_CONTEXT).end(startedAt + durationMs);
}

function traceStep(tracer: Tracer, traced: TracedStep, common: Common): SpanContext | undefined {
  const { step, index, term, peer, requestId, startedAt, durationMs } = traced;
  const parent = spanContextOf(traced.trace);
  if (parent === undefined) return undefined;
  const attributes = {
    ...common,
    'raft.index': index,
    'raft.term': term,
    ...(peer !== null && { 'raft.peer': peer }),
    ...(requestId !== '' && { 'raft.request_id': requestId }),
  };
  const within = trace.setSpanContext(ROOT_CONTEXT, parent);
  const span = tracer.startSpan(`raft ${step}`, { attributes, startTime: startedAt }, within);
  span.end(startedAt + durationMs);
  // An unsampled span does not count towards a batch span.
  return (parent.traceFlags & TraceFlags.SAMPLED) === 0 ? undefined : span.spanContext();
}
