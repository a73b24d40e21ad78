import type { CallOptions } from '@raft/core';
import { KvClient, type KvNode, type KvStateMachine, type Renewal, type Renewer, renewLease } from '@raft/kv';
import type { Member } from './member.js';
import type { Run } from './run.js';

/**
 * A lock that is held for a virtual month would be renewed a million times. So after its first renewal, the lease of a healthy
 * process rests: the map keeps it without renewals. Anything that could affect it wakes it with a real renewal, and the usual
 * timers take over again.
 */
export class Renewals {
  /** The function that wakes each resting lease, by its id. */
  readonly #resting = new Map<string, { readonly run: Run; wake(): void }>();
  readonly #direct: KvClient;

  constructor(
    member: Member,
    private readonly machine: KvStateMachine,
  ) {
    this.#direct = new KvClient(member);
  }

  /** Call when a process can no longer renew. */
  wakeAll(run: Run): void {
    for (const lease of this.#resting.values()) if (lease.run === run) lease.wake();
  }

  /** Call when a command has been applied, which may have renewed or revoked a lease. */
  applied(command: object): void {
    if ('lease' in command) this.#resting.get(String(command.lease))?.wake();
  }

  renewerOf(run: Run, node: KvNode): Renewer {
    const kv = new KvClient(node, { clock: run });
    return {
      prepare: async () => {},
      start: (order) => {
        const { id } = order;
        let isStopped = false;
        const keepAlive = async (options: CallOptions): Promise<void> => {
          await kv.keepAlive(id, options);
          if (isStopped || options.signal?.aborted || !run.isConnected || !this.machine.keepLease(id)) return;
          timed.stop();
          this.#resting.set(id, { run, wake });
        };
        const wake = (): void => {
          this.#resting.delete(id);
          // It fails if the lease was revoked, which the next timed renewal reports.
          this.#direct.keepAlive(id).catch(() => {});
          if (!isStopped) timed = renewLease({ ...order, ageMs: 0 }, { clock: run, keepAlive });
        };
        let timed: Renewal = renewLease(order, { clock: run, keepAlive });
        return {
          trustedMs: () => (this.#resting.has(id) ? order.ttlMs : timed.trustedMs()),
          stop: () => {
            isStopped = true;
            timed.stop();
            if (this.#resting.has(id)) wake();
          },
        };
      },
    };
  }
}
