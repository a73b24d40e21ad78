import type { ConfiguredNode } from '@raft/config';
import type { StopOptions } from '@raft/core';
import { type JsonValue, type KvAnswer, KvClient, type KvCommand, type KvQuery, type KvResult } from '@raft/kv';
import { exitIfUnhandled } from './member/exit.js';
import { checkStartOptions, type StartOptions } from './start-options.js';

/** A running member. `await using` stops it. */
export interface StartedNode extends AsyncDisposable {
  /** The map. For typed values, use `new KvClient<V>(node)`. */
  readonly kv: KvClient<JsonValue>;
  readonly node: ConfiguredNode<KvCommand, KvResult, KvQuery, KvAnswer>;
  /** Waits for the holders of locks and jobs, transfers leadership, and closes. Call it at shutdown. */
  stop(options?: StopOptions): Promise<void>;
}

/**
 * Starts a member with the replicated map, gRPC and SQLite. Resolves once it has the cluster's current state: the first
 * start waits for all of `peers`, and later ones for a majority. It runs in the caller's event loop; `joinCluster`
 * gives it a thread. If it fails later, the process exits with code 1, unless it handles `node.closed` or listens for
 * `node.failed`.
 *
 * @deprecated Use `joinCluster`, with `thread: false` to keep the member in the caller's event loop.
 */
export async function startNode(options: StartOptions): Promise<StartedNode> {
  checkStartOptions(options);
  const { logger, signal } = options;
  // Imported lazily, so that users of `joinCluster` do not load the configuration modules in the main thread.
  const { startMember } = await import('./member/start.js');
  signal?.throwIfAborted();
  const logging = logger === undefined ? { logTo: process.stderr } : { logger };
  const member = await startMember({ ...options, hasLogger: logger !== undefined }, logging);
  const node = member.node as StartedNode['node'];
  try {
    await member.current(signal);
  } catch (error) {
    await node.stop({ graceful: false }).catch(() => {});
    throw error;
  }
  const ownListeners = node.listenerCount('node.failed') + 1;
  node.on('node.failed', async ({ data }) => {
    // A leader also reports the members that it has lost contact with.
    if (data.nodeId !== node.nodeId) return;
    process.exitCode ||= 1;
    const isHandled = node.listenerCount('node.failed') > ownListeners;
    using _exit = isHandled ? undefined : exitIfUnhandled(node.failure!);
    // The admin API and the other ports would keep a process without a member alive.
    await node.stop().catch(() => {});
    // Reading the property creates the promise, which rejects unhandled unless the application has a handler on it.
    if (!isHandled) void node.closed;
  });
  return { kv: new KvClient(node), node, stop: (how) => node.stop(how), [Symbol.asyncDispose]: () => node.stop() };
}
