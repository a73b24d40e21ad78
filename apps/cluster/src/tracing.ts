import { context, propagation, ROOT_CONTEXT, SpanKind, SpanStatusCode, trace } from '@opentelemetry/api';
import type { RequestHandler } from 'express';

/** Exports spans if OpenTelemetry's endpoint variables are set. Returns a function that sends the last ones. */
export async function exportTraces(env: NodeJS.ProcessEnv): Promise<() => Promise<void>> {
  if (!env.OTEL_EXPORTER_OTLP_ENDPOINT && !env.OTEL_EXPORTER_OTLP_TRACES_ENDPOINT) return async () => undefined;
  const { AsyncLocalStorageContextManager } = await import('@opentelemetry/context-async-hooks');
  const { W3CTraceContextPropagator } = await import('@opentelemetry/core');
  const { OTLPTraceExporter } = await import('@opentelemetry/exporter-trace-otlp-http');
  const { BatchSpanProcessor, TracerProvider } = await import('@opentelemetry/sdk-trace');
  const provider = new TracerProvider({
    spanProcessors: [new BatchSpanProcessor({ exporter: new OTLPTraceExporter() })],
  });
  context.setGlobalContextManager(new AsyncLocalStorageContextManager());
  propagation.setGlobalPropagator(new W3CTraceContextPropagator());
  trace.setGlobalTracerProvider(provider);
  return () => provider.shutdown();
}

/** Runs each request in a span, which joins the caller's trace if its headers name one. */
export function requestSpans(nodeId: string): RequestHandler {
  return ({ headers, method }, response, next) => {
    const options = { kind: SpanKind.SERVER, attributes: { 'http.request.method': method, 'raft.node': nodeId } };
    trace.getTracer('http').startActiveSpan(method, options, propagation.extract(ROOT_CONTEXT, headers), (span) => {
      response.on('close', () => span.end());
      next();
    });
  };
}

export function markSpanFailed(error: unknown): void {
  const message = error instanceof Error ? error.message : String(error);
  trace.getActiveSpan()?.setStatus({ code: SpanStatusCode.ERROR, message });
}
