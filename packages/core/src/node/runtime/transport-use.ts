import { RaftError, type Transport, type TransportContext } from '@raft/base';
import { ignoringFailure } from '../../util/release.js';
import { unlessAborted } from '../../util/unless-aborted.js';

/** One node's start and stop of a transport, whose methods may throw, return no promise, or never finish. */
export class TransportUse {
  /** Settles like the transport's own `stop`, once that was called. */
  stopped: Promise<void> = Promise.resolve();
  /** True while the transport's own `stop` is pending. */
  isStopping = false;
  /** Only a transport that this node has started may be stopped by it. */
  private isOwn = false;
  private hasEnded = false;

  constructor(private readonly transport: Transport) {}

  /** Rejects with the reason of `abandoned` as soon as that aborts. */
  start(context: TransportContext, abandoned: AbortSignal): Promise<void> {
    return unlessAborted(this.listen(context), abandoned);
  }

  stop(): Promise<void> {
    this.hasEnded = true;
    if (this.isOwn) this.stopped = this.close();
    this.isOwn = false;
    return this.stopped;
  }

  private async listen(context: TransportContext): Promise<void> {
    this.isOwn = true;
    try {
      await this.transport.start(context);
    } catch (error) {
      this.isOwn = false;
      throw RaftError.from(error, 'RAFT_TRANSPORT_UNAVAILABLE');
    }
    if (!this.hasEnded) return;
    // The first call of `stop` came before the port was open, so the transport must be stopped again.
    await ignoringFailure(() => this.transport.stop());
    throw new RaftError('RAFT_STOPPED', 'the node was stopped while its transport was starting');
  }

  private async close(): Promise<void> {
    this.isStopping = true;
    try {
      await this.transport.stop();
    } finally {
      this.isStopping = false;
    }
  }
}
