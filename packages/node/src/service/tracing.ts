/** The application's OpenTelemetry SDK exists only in its own thread, so all spans are created there. */
import type { Client } from '@raft/client/carrier';
import type { Logger } from '@raft/core';
import type { NodeStatus } from '@raft/wire/client';

async function load(name: string) {
  const [tools, api] = await Promise.all([import('@raft/observability'), import('@opentelemetry/api')]);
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
      logger.warn({ err: error }, 'commands are not traced: @raft/observability cannot be loaded');
    }
  };
}
