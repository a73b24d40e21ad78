/** `@opentelemetry/api` silently drops all spans if it finds no SDK. These checks say so. */
import { isMainThread } from 'node:worker_threads';
import { INVALID_TRACEID, ROOT_CONTEXT, type Span, type Tracer, trace } from '@opentelemetry/api';

/** What all copies of the API share. A copy ignores it if an older minor version has registered it. */
interface Registration {
  readonly version?: string;
  /** The SDK's tracer provider. */
  readonly trace?: unknown;
}

const registration = (): Registration => Reflect.get(globalThis, Symbol.for('opentelemetry.js.api.1')) ?? {};

const warned = new Set<string>();

function warnOnce(message: string, type: string): void {
  if (warned.has(message)) return;
  warned.add(message);
  process.emitWarning(message, type);
}

function warnOfVersion({ version }: Registration): void {
  const cause = `the OpenTelemetry SDK uses @opentelemetry/api ${version}, and another installed version ignores that SDK`;
  const next = `Add @opentelemetry/api@${version} to your dependencies, or upgrade the SDK`;
  warnOnce(`Raft's spans are not recorded: ${cause}. ${next}`, 'RaftVersionWarning');
}

/** A span that is not sampled has a valid id. */
const hasNoId = (span: Span): boolean => span.spanContext().traceId === INVALID_TRACEID;
const working = new WeakSet<Tracer>();

/** An SDK also gives no id where tracing is suppressed, so a span outside that context decides. It is never exported. */
function isLost(span: Span, tracer: Tracer): boolean {
  if (!hasNoId(span) || working.has(tracer)) return false;
  if (hasNoId(tracer.startSpan('raft tracing check', {}, ROOT_CONTEXT))) return true;
  working.add(tracer);
  return false;
}

/** Warns if this package's copy of the API ignores the registered SDK. */
export function checkApi(): void {
  const registered = registration();
  if (registered.trace !== undefined && registered.trace !== trace.getTracerProvider()) warnOfVersion(registered);
}

/** Warns if the span's tracer ignores the registered SDK. It may come from yet another copy of the API. */
export function checkSpan(span: Span, tracer: Tracer): void {
  const registered = registration();
  if (registered.trace !== undefined && isLost(span, tracer)) warnOfVersion(registered);
}

/** Also warns if there is no SDK. Earlier spans, such as that of the first election, may just precede its registration. */
export function checkCommandSpan(span: Span, tracer: Tracer): void {
  if (!isLost(span, tracer)) return;
  const registered = registration();
  if (registered.trace !== undefined) warnOfVersion(registered);
  // A member's own thread has no SDK, and sends its spans to the application's thread.
  else if (isMainThread) {
    const next = 'Set one up before the node starts, or turn tracing off';
    warnOnce(
      `Raft's spans are not recorded: no SDK is registered with @opentelemetry/api. ${next}`,
      'RaftOptionWarning',
    );
  }
}
