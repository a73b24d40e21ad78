import type { Effects, LogWrite, ReplicaEvent } from '../../consensus/state/effects.js';
import type { Time } from '../../consensus/state/options.js';
import { RaftError } from '../../contracts/errors.js';
import type { Salvage } from '../../disk/durable-log.js';
import type { StoredSnapshot } from '../../disk/snapshot-store.js';
import { restoredIndexAt } from '../../log/origin.js';
import type { DriverHooks } from '../loop/driver.js';
import type { Parts } from './parts.js';

/** Routes the driver's effects to the features that handle them. */
export class EffectHandler<C, R, Q, A> implements DriverHooks {
  /** @param committed the commit index at the start */
  constructor(
    private readonly assembled: () => Parts<C, R, Q, A>,
    private committed: number,
  ) {}

  private get parts(): Parts<C, R, Q, A> {
    return this.assembled();
  }

  feed(time: Time): void {
    this.parts.proposals.feed(time);
    this.parts.reads.feed(this.parts.replica, time);
  }

  installing(write: LogWrite): StoredSnapshot | null {
    return this.parts.snapshots.installing(write);
  }

  readonly salvage: Salvage = (range) => this.parts.repairManager.log.salvage(range);

  written(write: LogWrite, durationMs: number): void {
    this.parts.instrumentation.written(write, durationMs);
    this.parts.nodeMonitor.syncLatency.record(durationMs);
    const { blocks, compactTo, install } = write;
    this.parts.disk.wrote(blocks.reduce((bytes, block) => bytes + block.byteLength, 0));
    const first = blocks[0];
    if (first !== undefined)
      this.parts.emitter.emit('log.appended', { from: first.firstIndex, to: blocks.at(-1)!.lastIndex });
    if (compactTo !== null) this.parts.emitter.emit('log.compacted', { to: compactTo.index });
    const start = install ?? compactTo;
    if (start !== null) this.parts.sessions.compacted(start.index);
    this.parts.snapshots.installed(write);
  }

  carryOut(effects: Effects, applyTo: number): void {
    const { replica, repairManager, driver } = this.parts;
    this.parts.instrumentation.carriedOut(effects);
    this.parts.conditions.poll();
    this.parts.leaderService.tasks.poll();
    this.committedTo(replica.commit);
    this.applyTo(applyTo);
    for (const { id, index } of effects.reads) this.parts.reads.answered(id, index);
    this.parts.snapshots.carryOut(effects);
    for (const { peer, from, maxEntries, maxBytes } of effects.logReads) {
      repairManager.log.read(from, maxEntries, maxBytes).then(
        (blocks) => driver.input(() => replica.logRead(peer, from, blocks, driver.time())),
        (error: unknown) => this.failed(RaftError.from(error, 'RAFT_STORAGE_FAILED')),
      );
    }
  }

  applyTo(index: number): void {
    if (this.parts.replica.installing === null) this.parts.applier.applyTo(index);
  }

  event(event: ReplicaEvent): void {
    this.parts.events.handle(event);
  }

  failed(error: RaftError): void {
    this.parts.onFailure(error);
  }

  private committedTo(index: number): void {
    if (index === this.committed) return;
    const { emitter, instrumentation, replica } = this.parts;
    // The indexes that a restored cluster has jumped over are no entries, and must not be counted.
    const restoredIndex = replica.installing === null ? 0 : restoredIndexAt(replica.installing);
    const from = Math.max(this.committed + 1, restoredIndex);
    emitter.emit('log.committed', { from, to: index });
    instrumentation.committed(from, index);
    this.committed = index;
  }
}
