import type { Attachment, JobFigures, MachineHooks } from '@raft/core';
import type { KvQueueStatus } from '../recipes/queue/types.js';
import type { KvCommand } from '../types.js';

/**
 * Methods that forward to `raftHooks`. Release 0.2 had the hooks on `KvStateMachine` itself, and a state machine that
 * wraps it may still pass them on one by one.
 */
export abstract class HookForwarders {
  abstract readonly raftHooks: MachineHooks<KvCommand>;

  /** @internal */
  attachmentsOf(command: unknown): readonly Attachment[] {
    return this.raftHooks.attachmentsOf!(command as KvCommand);
  }

  /** @internal */
  decodeCommand(bytes: Uint8Array): KvCommand | undefined {
    return this.raftHooks.decodeCommand!(bytes) as KvCommand | undefined;
  }

  /** @internal */
  isLargeCommand(command: unknown): boolean {
    return this.raftHooks.isLargeCommand!(command as KvCommand);
  }

  /** @internal */
  memberCommand(member: { readonly nodeId: string; readonly members: readonly string[] }): unknown {
    return this.raftHooks.memberCommand!(member);
  }

  /** @internal */
  jobFigures(wallNow: number): JobFigures {
    return this.raftHooks.metrics!(wallNow) as JobFigures;
  }

  /** @internal */
  queueFigures(wallNow: number): KvQueueStatus[] {
    return this.jobFigures(wallNow).queues as KvQueueStatus[];
  }
}
