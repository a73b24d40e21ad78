import type { RaftError } from '@raft/base';

/** The outcome behind `RaftNode.closed`. */
export class NodeEnd {
  private settle: (failure: RaftError | null) => void = () => {};
  /** Never rejects, so a program that does not use `closed` gets no unhandled rejection. */
  private readonly outcome = new Promise<RaftError | null>((resolve) => {
    this.settle = resolve;
  });
  private promise: Promise<void> | null = null;

  get closed(): Promise<void> {
    this.promise ??= this.outcome.then((failure) => {
      if (failure !== null) throw failure;
    });
    return this.promise;
  }

  /** Whether the program has accessed `closed`, and so will learn of a failure. */
  get isAwaited(): boolean {
    return this.promise !== null;
  }

  /** Records that the node has ended. Only the first call counts. */
  reached(failure: RaftError | null): void {
    this.settle(failure);
  }
}

/** Emits a process warning for a failure that would otherwise go unnoticed. Node prints the warning to stderr. */
export function warnOfFailure(nodeId: string, error: RaftError): void {
  const cause = error.cause instanceof Error ? `${error.cause.stack}\n` : '';
  process.emitWarning(`node ${nodeId} has failed and is stopping: ${error.message}`, {
    type: 'RaftNodeFailedWarning',
    code: error.code,
    detail: `${cause}To handle this, await node.closed, listen for 'node.failed', or give the node a logger.`,
  });
}
