import { type Pacer, RaftError, type WatchBatch } from '@raft/core';
import { clientWindows, type WatchFields } from '@raft/wire/client';
import type { AnyNode } from '../node.js';
import { malformed } from './frames.js';

/** The watches of all connections of a server. */
export interface WatchBudget {
  readonly limit: number;
  open: number;
  /** After a failover thousands of watches may catch up on the history at once, which must not delay heartbeats. */
  readonly starts: Pacer;
}

export interface WatchOutput {
  /** Calls `sent` when the batch has left the outbox. */
  batch(id: number, batch: WatchBatch<unknown>, sent: () => void): void;
  error(id: number, error: unknown): void;
}

interface Watch {
  readonly batches: AsyncGenerator<WatchBatch<unknown>>;
  credit: number;
  /** A batch is awaited from the node, or is in the outbox. */
  isBusy: boolean;
}

/** An idle watch resumes from its last progress report, so reports are as frequent as the number of watches allows. */
function progressIntervalOf(openWatches: number): number {
  return 250 * Math.min(20, 1 + Math.floor(openWatches / 100));
}

/** The watches of one connection. Each holds at most one batch, and asks the node for it only while it has credit. */
export class Watches {
  private readonly byId = new Map<number, Watch>();

  constructor(
    private readonly node: AnyNode,
    private readonly budget: WatchBudget,
    private readonly output: WatchOutput,
  ) {}

  open(id: number, query: unknown, { from, progressIntervalMs, credit }: WatchFields): void {
    const { limit, open } = this.budget;
    if (this.byId.has(id)) throw malformed(`the id ${id} of an open watch`);
    if (open >= limit) {
      const message = `the limit of ${limit} watches of remote clients is reached; close some, or raise maxClientWatches`;
      throw new RaftError('RAFT_OVERLOADED', message, { details: { limit, retryAfterMs: 5_000 } });
    }
    const batches = this.node.watch(query, {
      from,
      progressIntervalMs: progressIntervalMs || progressIntervalOf(open),
    });
    this.byId.set(id, { batches, credit: 0, isBusy: false });
    this.budget.open++;
    this.budget.starts.run(() => this.credit(id, credit));
  }

  credit(id: number, batches: number): void {
    const watch = this.byId.get(id);
    if (watch === undefined) return;
    watch.credit = Math.min(clientWindows.batches, watch.credit + batches);
    this.pull(id, watch);
  }

  cancel(id: number): void {
    const watch = this.byId.get(id);
    if (watch === undefined) return;
    this.byId.delete(id);
    this.budget.open--;
    watch.batches.return(undefined).catch(() => {});
  }

  cancelAll(): void {
    for (const id of this.byId.keys()) this.cancel(id);
  }

  private pull(id: number, watch: Watch): void {
    if (watch.isBusy || watch.credit === 0 || this.byId.get(id) !== watch) return;
    watch.isBusy = true;
    watch.credit--;
    watch.batches.next().then(
      (next) => {
        if (next.done === true) return;
        this.output.batch(id, next.value, () => {
          watch.isBusy = false;
          this.pull(id, watch);
        });
      },
      (error: unknown) => {
        if (this.byId.get(id) !== watch) return;
        this.cancel(id);
        this.output.error(id, error);
      },
    );
  }
}
