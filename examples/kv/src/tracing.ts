import { context, propagation, ROOT_CONTEXT, SpanKind, trace } from '@opentelemetry/api';
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks';
import { W3CTraceContextPropagator } from '@opentelemetry/core';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { BatchSpanProcessor, type SpanExporter, TracerProvider } from '@opentelemetry/sdk-trace';
import type { Logger } from '@raft/core';
import type { RequestHandler } from 'express';

/** Sends spans to `OTEL_EXPORTER_OTLP_ENDPOINT`, or else to the log. */
export function startTracing(logger: Logger): TracerProvider {
  const toLog: SpanExporter = {
    export(spans, done) {
      for (const span of spans) logger.info({ span: span.name, traceId: span.spanContext().traceId }, 'span');
      done({ code: 0 });
    },
    async shutdown() {},
  };
  const exporter = process.env.OTEL_EXPORTER_OTLP_ENDPOINT ? new OTLPTraceExporter({ timeoutMillis: 1_000 }) : toLog;
  const processor = new BatchSpanProcessor({ exporter, scheduledDelayMillis: 200 });
  const provider = new TracerProvider({ spanProcessors: [processor] });
  context.setGlobalContextManager(new AsyncLocalStorageContextManager());
  propagation.setGlobalPropagator(new W3CTraceContextPropagator());
  trace.setGlobalTracerProvider(provider);
  return provider;
}

/** Runs a request in a span, which continues the trace of its `traceparent` header. */
export const requestSpan: RequestHandler = ({ method, headers }, response, next) => {
  const parent = propagation.extract(ROOT_CONTEXT, headers);
  trace.getTracer('kv').startActiveSpan(method, { kind: SpanKind.SERVER }, parent, (span) => {
    propagation.inject(context.active(), headers); // for the leader, if the request is forwarded
    response.on('close', () => span.end());
    next();
  });
};
