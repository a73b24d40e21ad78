import type { Transport } from '../../contracts/transport.js';
import type { RaftLog } from '../../log/raft-log.js';
import type { Calls } from './pending-calls.js';

/** Proposals are refused from here on, so that what is under way has room to end. */
const admittedShare = 0.9;

export interface MemoryParts {
  readonly log: RaftLog;
  readonly calls: Pick<Calls, 'heldBytes'>;
  readonly transport: Transport;
  readonly options: { readonly maxMemoryBytes: number };
}

/** The memory that this node's part in the cluster takes: recent entries, callers' commands, and what waits to be sent. */
export class Memory {
  private toSend = 0;

  constructor(private readonly parts: MemoryParts) {}

  get bytes(): number {
    const { log, calls } = this.parts;
    return log.cache.heldBytes + calls.heldBytes + this.toSend;
  }

  /** Whether a command of this size may come in. */
  admits(bytes: number): boolean {
    return this.bytes + bytes <= admittedShare * this.parts.options.maxMemoryBytes;
  }

  /** Asks the transport how much it holds: called now and then. */
  look(): void {
    this.toSend = 0;
    for (const { queuedBytes } of this.parts.transport.stats?.().peers ?? []) this.toSend += queuedBytes;
  }
}
