import { type Context, context, SpanStatusCode, type Tracer, trace } from '@opentelemetry/api';
import { checkApi, checkCommandSpan } from './lost-spans.js';
import { traceparent } from './traces.js';

interface Traceable {
  readonly trace?: string;
}

/** Traces commands whose callers pass no `trace` option. */
export class CommandTraces {
  /** `sampleRate` is the fraction of untraced commands that start a trace, 0 to 1. */
  constructor(
    private readonly tracer: Tracer,
    private readonly sampleRate: number,
  ) {
    checkApi();
  }

  /**
   * Wraps `apply` in a span: a child of the caller's active span, or else the root of a sampled trace. The command's
   * steps on every node become children of this span.
   */
  follow<O extends Traceable, T>(options: O, apply: (options: O) => Promise<T>): Promise<T> {
    if (options.trace !== undefined) return apply(options);
    const within = context.active();
    const isPartOfTrace = trace.getSpanContext(within) !== undefined;
    return isPartOfTrace || Math.random() < this.sampleRate ? this.begin(within, options, apply) : apply(options);
  }

  private async begin<O extends Traceable, T>(
    within: Context,
    options: O,
    apply: (options: O) => Promise<T>,
  ): Promise<T> {
    const span = this.tracer.startSpan('raft command', {}, within);
    checkCommandSpan(span, this.tracer);
    try {
      return await apply({ ...options, trace: traceparent(trace.setSpan(within, span)) });
    } catch (error) {
      span.setStatus({ code: SpanStatusCode.ERROR, message: error instanceof Error ? error.message : String(error) });
      throw error;
    } finally {
      span.end();
    }
  }
}
