/** The application's OpenTelemetry SDK exists only in its own thread, so all spans are created there. */

import { isRetryable, type Logger, type SpanEnd, type TracedStep } from '@raft/base';
import type { NodeStatus } from '@raft/base/client-protocol';
import { lateLoad } from '@raft/base/internal';
import type { Client } from '@raft/client/carrier';

/** Work that the member's thread has done: the steps of commands, or a task such as an election. */
export interface MemberSpans {
  readonly type: 'spans';
  readonly tracer: string;
  readonly nodeId: string;
  readonly clusterId: string;
  readonly work:
    | { readonly steps: readonly TracedStep[] }
    | (SpanEnd & { readonly name: string; readonly startTime: number; readonly endTime: number });
}

// The tracing modules, loaded on first use. `@opentelemetry/api` ignores an SDK that was registered through an older
// minor version of itself, so package.json asks for its oldest version.
const loadModules = lateLoad(() => Promise.all([import('@raft/observability/internal'), import('@opentelemetry/api')]));

async function load(name: string) {
  const [tools, api] = await loadModules();
  return { ...tools, tracer: api.default.trace.getTracer(name) };
}

/** Returns a function that makes the client trace its commands as its member is configured to. */
export function commandTracing(client: Client, logger: Logger): (status: NodeStatus) => Promise<void> {
  let current: NonNullable<NodeStatus['service']>['tracing'];
  return async ({ service }) => {
    const wanted = service?.tracing;
    if (wanted?.name === current?.name && wanted?.sampleRate === current?.sampleRate) return;
    current = wanted;
    client.traces = undefined;
    if (wanted === undefined) return;
    try {
      const { CommandTraces, tracer } = await load(wanted.name);
      if (current === wanted) client.traces = new CommandTraces(tracer, wanted.sampleRate);
    } catch (error) {
      // The next status tries again.
      if (isRetryable(error) && current === wanted) current = undefined;
      logger.warn({ err: error }, 'commands are not traced: @raft/observability cannot be loaded');
    }
  };
}

/** `SpanStatusCode.ERROR`, which cannot be imported without loading the API. */
const errorStatus = 2;

export async function recordSpans({ tracer: name, nodeId, clusterId, work }: MemberSpans): Promise<void> {
  const { tracer, tracingObserver } = await load(name);
  if ('steps' in work) return tracingObserver(tracer, nodeId, clusterId).traced?.(work.steps);
  const attributes = { 'raft.node': nodeId, 'raft.cluster': clusterId, ...work.attributes };
  const span = tracer.startSpan(`raft ${work.name}`, { attributes, startTime: work.startTime, root: true });
  if (work.error !== null) span.setStatus({ code: errorStatus, message: work.error });
  span.end(work.endTime);
}
