import { propagation, ROOT_CONTEXT, SpanKind, SpanStatusCode, trace } from '@opentelemetry/api';
import type { RequestHandler } from 'express';

/** Exports spans if OpenTelemetry's endpoint variables are set. Returns a function that sends the last ones. */
export async function exportTraces(env: NodeJS.ProcessEnv): Promise<() => Promise<void>> {
  if (!env.OTEL_EXPORTER_OTLP_ENDPOINT && !env.OTEL_EXPORTER_OTLP_TRACES_ENDPOINT) return async () => undefined;
  const [{ OTLPTraceExporter }, { BatchSpanProcessor, NodeTracerProvider }] = await Promise.all([
    import('@opentelemetry/exporter-trace-otlp-http'),
    import('@opentelemetry/sdk-trace-node'),
  ]);
  const provider = new NodeTracerProvider({ spanProcessors: [new BatchSpanProcessor(new OTLPTraceExporter())] });
  provider.register();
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
