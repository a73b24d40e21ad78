import { Emitter } from '@raft/base/internal';
import { LiveOptions } from './config/live-options.js';
import type { RaftNodeOptions, ResolvedOptions } from './config/options.js';
import { HealthMonitor } from './health/monitor.js';
import { Lifecycle } from './lifecycle.js';

/** The components of a node that exist before it starts and after it stops. */
export interface NodeParts<C = unknown, R = unknown, Q = unknown, A = unknown> {
  readonly live: LiveOptions<C, R, Q, A>;
  readonly options: ResolvedOptions<C, R, Q, A>;
  readonly emitter: Emitter;
  readonly monitor: HealthMonitor;
  readonly lifecycle: Lifecycle<C, R, Q, A>;
}

export function makeParts<C, R, Q, A>(given: RaftNodeOptions<C, R, Q, A>): NodeParts<C, R, Q, A> {
  const live = new LiveOptions(given);
  const options = live.current;
  const { nodeId, clusterId, clock, logger, observers } = options;
  const emitter = new Emitter(nodeId, clusterId, () => clock.wallNow(), logger, observers);
  const monitor = new HealthMonitor(options, emitter);
  return { live, options, emitter, monitor, lifecycle: new Lifecycle(options, emitter, monitor) };
}
