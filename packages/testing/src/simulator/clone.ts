import type { PeerAddress, RaftError } from '@raft/core';
import { type Contacts, SimulatedHost } from './host.js';
import type { Host, HostChecks } from './model.js';
import type { SimulatedProcess } from './run.js';
import { DurableMachine } from './workload/durable-machine.js';

/**
 * A second machine with a copy of a member's disk, at an address of its own. It is not among `world.hosts` and nothing that
 * it does enters the ledger, because clones of a majority elect their own leader. `CloneChecker` judges what it does to the members.
 */
export class Clone extends SimulatedHost {
  /** Its `peers`. It has no registry. */
  peers: readonly PeerAddress[] = [];

  /** `generation` tells the clones of one member apart. */
  constructor(original: Host, generation: number) {
    super(original.world, original.number, original.id, `${original.id}-clone${generation}`, unchecked);
    const { application } = original.disk;
    this.disk.restore(original.disk.copy());
    this.disk.application = application instanceof DurableMachine ? application.copy() : null;
    this.applicationVersion = original.applicationVersion;
  }

  override get isClone(): boolean {
    return true;
  }

  /** A clone may be rejected, or may find damage in its data. */
  override failed(run: SimulatedProcess, { code, message }: RaftError): void {
    if (run.dead) return;
    if (code === 'RAFT_INTERNAL' && this.world.options.countAssertions) {
      this.world.violate('engine assertion', `${this.name} failed: ${message}`);
    }
    this.post(run, 10, () => this.crash(`after ${code}`));
  }

  protected override contacts(): Contacts {
    return { peers: this.peers };
  }

  protected override observe(run: SimulatedProcess): void {
    run.node.on('node.failed', ({ data }) => {
      if (data.nodeId === this.id) this.failed(run, run.node.failure!);
    });
  }

  /** It runs no leader task, which would not exclude that of the members. */
  protected override started(): void {}
}

function ignore(): void {}

const unchecked: HostChecks = {
  deliveries: {
    reads: { received: ignore, sending: ignore, checkLease: ignore },
    receiving: (_run, _from, _message, deliver) => deliver(),
    sending: ignore,
    granted: ignore,
  },
  check: ignore,
  sending: ignore,
  formed: ignore,
  votedFor: () => false,
  granted: ignore,
  applied: ignore,
  restored: ignore,
  replaces: ignore,
  removed: ignore,
  appended: ignore,
  gap: ignore,
  leftover: ignore,
  snapshot: ignore,
  snapshotLost: ignore,
};
