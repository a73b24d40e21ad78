import { setTimeout as sleep } from 'node:timers/promises';
import { type ConfiguredNode, createNode } from '@raft/config';
import { type RaftNode, type StopOptions, toLogger } from '@raft/core';
import {
  type JsonValue,
  type KvAnswer,
  KvClient,
  type KvCommand,
  type KvQuery,
  type KvResult,
  KvStateMachine,
} from '@raft/kv';
import { type StartOptions, sourcesOf } from './options.js';

/** A running member. `await using` stops it. */
export interface StartedNode extends AsyncDisposable {
  /** The map. For typed values, use `new KvClient<V>(node)`. */
  readonly kv: KvClient<JsonValue>;
  readonly node: ConfiguredNode<KvCommand, KvResult, KvQuery, KvAnswer>;
  /** Transfers leadership and closes. Call it when the service shuts down. */
  stop(options?: StopOptions): Promise<void>;
}

const attemptMs = 1_000;
const reportAfterMs = 3_000;

/**
 * Starts a member with the replicated map, gRPC and SQLite. Resolves once it has the cluster's current state: the first start waits
 * for all of `peers`, and later ones for a majority.
 */
export async function startNode(options: StartOptions): Promise<StartedNode> {
  const sources = await sourcesOf(options);
  const { logger, signal } = options;
  signal?.throwIfAborted();
  const node = await createNode<KvCommand, KvResult, KvQuery, KvAnswer>(sources, {
    stateMachine: new KvStateMachine(),
    checkFiles: 'error',
    ...(logger === undefined ? { logTo: process.stderr } : { logger }),
  });
  const report = (why: string): void => {
    if (logger !== undefined) toLogger(logger).warn({}, why);
    else if (node.config.observability.logging.level !== 'silent') process.stderr.write(`${why}\n`);
  };
  try {
    await node.start();
    await untilCurrent(node, report, signal);
  } catch (error) {
    await node.stop({ graceful: false });
    throw error;
  }
  return { kv: new KvClient(node), node, stop: (how) => node.stop(how), [Symbol.asyncDispose]: () => node.stop() };
}

async function untilCurrent(
  node: Pick<RaftNode, 'catchUp' | 'state' | 'failure' | 'why' | 'nodeId'>,
  report: (why: string) => void,
  signal: AbortSignal | undefined,
): Promise<void> {
  const startedAt = performance.now();
  for (let reportAt = reportAfterMs; ; ) {
    try {
      await node.catchUp({ timeoutMs: attemptMs, ...(signal && { signal }) });
      return;
    } catch (error) {
      signal?.throwIfAborted();
      if (node.state !== 'running') throw node.failure ?? error;
    }
    if (performance.now() - startedAt >= reportAt) {
      report(`${node.nodeId} is waiting for its cluster. ${node.why()}`);
      reportAt *= 4;
    }
    await sleep(20);
  }
}
