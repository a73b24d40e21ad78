import { RaftEventType } from '@raft/core';
import type { ResolvedConfig } from '../schema/config.js';

/** The prefixes of the event types that each key turns off. */
const families = {
  emit_leader_change: ['leader.', 'role.'],
  emit_node_events: ['node.'],
  emit_cluster_events: ['cluster.'],
} as const;

/** The disabled events. `node.failed` is never one: the process must learn that its node has failed. */
export function silentEvents({ events }: ResolvedConfig): RaftEventType[] {
  const silent = Object.entries(families).flatMap(([key, beginnings]) =>
    events[key as keyof typeof families] ? [] : beginnings,
  );
  return Object.values(RaftEventType).filter(
    (type) =>
      type !== RaftEventType.nodeFailed && (!events.enabled || silent.some((beginning) => type.startsWith(beginning))),
  );
}
