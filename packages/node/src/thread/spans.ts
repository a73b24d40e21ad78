import { workerData } from 'node:worker_threads';
import type { ConfiguredNode } from '@raft/config';
import type { MemberSpans } from '../service/tracing.js';
import { tellUnlessFlooded } from './logging.js';
import type { ThreadData, ToHost } from './protocol.js';

/** Sends what the member traces to the host, for as long as tracing is enabled. */
export function forwardSpans(node: ConfiguredNode, data: ThreadData, tell: (message: ToHost) => void): void {
  // On the application's own thread, the node finds the SDK by itself.
  if (workerData !== data) return;
  let stop: (() => void) | undefined;
  const follow = (): void => {
    const { tracing, nodeId, clusterId } = node;
    const send = (work: MemberSpans['work']): void =>
      tellUnlessFlooded(data.unreadLines, tell, { type: 'spans', tracer: tracing!.name, nodeId, clusterId, work });
    stop?.();
    stop =
      tracing &&
      node.observe({
        traced: (steps) => send({ steps }),
        spanBegan: ({ name, attributes }) => {
          const startTime = Date.now();
          return ({ attributes: outcome, error }) =>
            send({ name, attributes: { ...attributes, ...outcome }, error, startTime, endTime: Date.now() });
        },
      });
  };
  node.on('config.reloaded', follow);
  follow();
}
