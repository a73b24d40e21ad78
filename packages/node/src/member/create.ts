/** The one way to assemble a member: for `joinCluster`, `startNode`, `raft start`, `raft dev` and `createGuardedNode`. */
import { type ConfigSource, type CreateNodeOptions, createNode } from '@raft/config';
import { toLogger } from '@raft/core';
import { DirectoryGuard } from '../directory/guard.js';
import type { GuardedNode } from './guarded.js';
import { checkParentLimit } from './parent-limit.js';
import type { MemberSettings } from './sources.js';

export interface GuardedMember<C = unknown, R = unknown, Q = unknown, A = unknown> extends GuardedNode<C, R, Q, A> {
  readonly guard: DirectoryGuard;
  /** Logs a warning. It never throws. */
  warn(message: string): void;
}

/**
 * Like `createNode`, with a guard for the data directory. Nothing is written before `start`. `settings` are those of
 * `joinCluster` or `startNode`. A server has none: it runs the map, as its configuration file says.
 */
export async function createMember<C = unknown, R = unknown, Q = unknown, A = unknown>(
  sources: ConfigSource | readonly ConfigSource[],
  options: CreateNodeOptions<C, R, Q, A>,
  settings?: MemberSettings,
): Promise<GuardedMember<C, R, Q, A>> {
  const node = await createNode(sources, { ...options, checkFiles: 'error' });
  function warn(message: string): void {
    try {
      if (options.logger !== undefined) toLogger(options.logger).warn({}, message);
      else if (node.config.observability.logging.level !== 'silent') options.logTo?.write(`${message}\n`);
    } catch {
      // A closed or full pipe must not stop the member.
    }
  }
  const guard = new DirectoryGuard(node, settings, warn);
  if (guard.profile.module !== null) node.machineCode.declare(guard.profile.module);
  async function start(): Promise<void> {
    try {
      checkParentLimit(options.stateMachine, warn);
      await guard.start();
    } catch (error) {
      await node.stop({ graceful: false });
      throw error;
    }
  }
  return { node, guard, warn, start };
}
