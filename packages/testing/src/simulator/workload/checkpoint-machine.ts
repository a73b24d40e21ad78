import type { SnapshotContext } from '@raft/core';
import type { Host } from '../model.js';
import type { SimulatedProcess } from '../run.js';
import { DurableMachine } from './durable-machine.js';
import type { Command, Value } from './objects.js';

/** A persistent state machine that loses its unsynced changes when its run ends, and usually has `persistThrough`. */
export class CheckpointMachine extends DurableMachine {
  readonly persistThrough?: (index: number) => Promise<{ readonly bytes: number }>;
  /** As on Linux, a sync that follows a failed one succeeds without storing anything. */
  private hasFailedSync = false;

  constructor(
    host: Host,
    private readonly process: SimulatedProcess,
  ) {
    super(host, process);
    this.sync();
    if (host.rng.chance(0.85)) this.persistThrough = (index) => this.persist(index);
  }

  /** Some starts have a wrong path, and so find an empty database. The node must then refuse to start. */
  static open(host: Host, run: SimulatedProcess): DurableMachine {
    const { disk, world, harm, rng } = host;
    const mayBeWrong = world.phase === 'safety' && harm === null && disk.liveLog.snapshot?.isCheckpoint === true;
    if (!mayBeWrong || !rng.chance(0.15)) return new CheckpointMachine(host, run);
    const { application } = disk;
    disk.application = null;
    const empty = new DurableMachine(host, run);
    disk.application = application;
    run.hasWrongPath = true;
    run.excuse('its database has a wrong path');
    return empty;
  }

  override async restore(snapshot: AsyncIterable<Uint8Array>, context?: SnapshotContext): Promise<void> {
    await super.restore(snapshot);
    this.through = context?.index ?? 0;
    this.sync();
  }

  /** The operating system writes some changes back by itself. */
  protected override keep(index: number, command: Command, value: Value | boolean): void {
    super.keep(index, command, value);
    if (this.host.rng.chance(0.02)) this.host.post(this.process, 0, () => this.sync());
  }

  private async persist(index: number): Promise<{ readonly bytes: number }> {
    const { host, process } = this;
    if (index < this.lastApplied() && !process.dead) {
      host.world.violate('applied in order', `${host.id} persists entry ${index} after entry ${this.lastApplied()}`);
    }
    this.through = index;
    await new Promise<void>((resolve) => host.post(process, host.rng.scaled(1, 300), resolve));
    if (host.world.phase === 'safety' && host.rng.chance(0.03)) {
      this.hasFailedSync = true;
      process.excuse('a sync of its database failed');
      throw new Error('EIO: i/o error');
    }
    host.crashPoint('beforeSync');
    this.sync();
    host.crashPoint('afterSync');
    return { bytes: this.state().length };
  }

  private sync(): void {
    if (!this.process.dead && !this.hasFailedSync) this.host.disk.application = this.copy();
  }
}
