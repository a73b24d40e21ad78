/** The context in which the handlers of jobs and cron schedules run. */
import { detached, lateLoad } from '@raft/base/internal';
import { isOverload } from '@raft/kv/internal';
import { errorText } from './error-text.js';
import { loadOpenTelemetry } from './load-opentelemetry.cjs';

/**
 * The global key under which `@opentelemetry/api` registers the application's SDK, for all installed copies of that
 * package.
 */
const registry = Symbol.for('opentelemetry.js.api.1');

const loadApi = lateLoad(loadOpenTelemetry);

/** A process without an OpenTelemetry SDK loads nothing for tracing. While the API cannot be loaded yet, nothing is traced. */
export function hasTracing(): boolean {
  if (!(registry in globalThis)) return false;
  try {
    loadApi();
    return true;
  } catch (error) {
    return !isOverload(error);
  }
}

export interface RunSpan {
  readonly name: string;
  readonly kind: 'CONSUMER' | 'INTERNAL';
  readonly attributes: Readonly<Record<string, string | number>>;
  /** A W3C `traceparent`. Without one, the span starts a trace. */
  readonly parent?: string | undefined;
}

/** Gives a run an empty async context, and a span if the application has an SDK. */
export function inOwnContext<T>(spanOf: () => RunSpan, run: () => Promise<T>): Promise<T> {
  return detached(hasTracing() ? () => inSpan(spanOf(), run) : run);
}

function inSpan<T>({ name, kind, attributes, parent }: RunSpan, run: () => Promise<T>): Promise<T> {
  const { trace, ROOT_CONTEXT, SpanKind, SpanStatusCode } = loadOpenTelemetry();
  const [, traceId = '', spanId = '', flags = ''] = parent?.split('-') ?? [];
  const remote = { traceId, spanId, traceFlags: Number.parseInt(flags, 16), isRemote: true };
  const within = parent === undefined ? ROOT_CONTEXT : trace.setSpanContext(ROOT_CONTEXT, remote);
  const options = { kind: SpanKind[kind], attributes };
  return trace.getTracer('@raft/coordination').startActiveSpan(name, options, within, async (span) => {
    try {
      return await run();
    } catch (error) {
      span.setStatus({ code: SpanStatusCode.ERROR, message: errorText(error).split('\n')[0]! });
      throw error;
    } finally {
      span.end();
    }
  });
}
