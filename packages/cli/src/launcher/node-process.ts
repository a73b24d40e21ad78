/** The life of a node that runs as a process of its own, with or without the launcher as its parent. */
import { type Logger, type RaftNode, type StopOptions, silentLogger } from '@raft/core';
import { messageOf, reportToLauncher } from './report.js';

/** The process exits if a stop takes longer. That is safe: acknowledged writes are already on disk. */
const stopDeadlineMs = 10_000;
/** The time for each step of a stop, such as the transfer of leadership. */
const stepTimeoutMs = stopDeadlineMs / 4;

/** A node and what serves requests beside it, for `runNodeProcess`. */
export interface NodeProgram {
  readonly node: Pick<RaftNode, 'nodeId' | 'closed'>;
  /** Resolves when the program serves requests. */
  start(): Promise<void>;
  /** `timeoutMs` is for each step of the stop. */
  stop(options: StopOptions & { readonly timeoutMs: number }): Promise<void>;
}

/**
 * Runs a program until SIGTERM, SIGINT or the end of the process that forked it, then stops it and exits with 0. It exits
 * with 1 after a failure, which goes to `logger`, or if the stop takes more than 10 s.
 */
export async function runNodeProcess(create: () => Promise<NodeProgram>, logger: Logger = silentLogger): Promise<void> {
  let isStopping = false;

  async function fail(error: unknown): Promise<never> {
    logger.error({ err: error }, `the node has failed: ${messageOf(error)}`);
    await reportToLauncher({ type: 'failed', message: messageOf(error) });
    process.exit(1);
  }

  async function stop(program: NodeProgram, why: string, graceful: boolean): Promise<void> {
    if (isStopping) return;
    isStopping = true;
    const log = logger.child({ node: program.node.nodeId });
    log.info({}, `stopping: ${why}`);
    setTimeout(() => process.exit(1), stopDeadlineMs).unref();
    await program.stop({ graceful, timeoutMs: stepTimeoutMs }).catch(fail);
    log.info({}, 'stopped');
    process.exit(0);
  }

  try {
    const program = await create();
    for (const signal of ['SIGTERM', 'SIGINT']) process.on(signal, () => void stop(program, signal, true));
    // The whole cluster is stopping, so there is no node to transfer leadership to.
    const orphaned = (): Promise<void> => stop(program, 'the process that started this node has ended', false);
    process.on('disconnect', orphaned);
    if (process.send !== undefined && !process.connected) return await orphaned();
    await program.start();
    program.node.closed.catch(fail);
    await reportToLauncher({ type: 'serving' });
  } catch (error) {
    // A stop rejects a start in progress, and then exits by itself.
    if (!isStopping) await fail(error);
  }
}
