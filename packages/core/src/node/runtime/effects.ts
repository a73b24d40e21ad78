import { RaftError } from '@raft/base';
import type { Effects, LogWrite, ReplicaEvent } from '../../consensus/state/effects.js';
import type { Time } from '../../consensus/state/options.js';
import type { Salvage } from '../../disk/durable-log.js';
import type { StoredSnapshot } from '../../disk/snapshot-store.js';
import { restoredIndexAt } from '../../log/origin.js';
import type { DriverHooks } from '../loop/driver.js';
import type { Parts } from './parts.js';

/** Routes the driver's effects to the features that handle them. */
export class EffectHandler<C, R, Q, A> implements DriverHooks {
  private known: Parts<C, R, Q, A> | undefined;

  /** @param committed the commit index at the start */
  constructor(
    private readonly assembled: () => Parts<C, R, Q, A>,
    private committed: number,
  ) {}

  private get parts(): Parts<C, R, Q, A> {
    this.known ??= this.assembled();
    return this.known;
  }

  feed(time: Time): void {
    const { clockProposer, proposals, reads, replica } = this.parts;
    clockProposer.feed(time);
    proposals.feed(time);
    reads.feed(replica, time);
  }

  installing(write: LogWrite): StoredSnapshot | null {
    return this.parts.snapshots.installing(write);
  }

  readonly salvage: Salvage = (range) => this.parts.repairManager.log.salvage(range);

  written(write: LogWrite, durationMs: number): void {
    const { instrumentation, nodeMonitor, disk, emitter, sessions, snapshots } = this.parts;
    instrumentation.written(write, durationMs);
    nodeMonitor.syncLatency.record(durationMs);
    nodeMonitor.recentSyncs.add(durationMs);
    nodeMonitor.syncStalls.written(durationMs);
    const { blocks, compactTo, install } = write;
    disk.wrote(blocks.reduce((bytes, block) => bytes + block.byteLength, 0));
    const first = blocks[0];
    if (first !== undefined) emitter.emit('log.appended', { from: first.firstIndex, to: blocks.at(-1)!.lastIndex });
    if (compactTo !== null) emitter.emit('log.compacted', { to: compactTo.index });
    const start = install ?? compactTo;
    if (start !== null) sessions.compacted(start.index);
    snapshots.installed(write);
  }

  /**
   * Hands the effects of a flush to the components. The lists are checked for length first: most are empty in most
   * flushes, and even an empty loop is costly until V8 has optimized it.
   */
  carryOut(effects: Effects, applyTo: number): void {
    const { replica, instrumentation, conditions, leaderService, reads, snapshots } = this.parts;
    instrumentation.carriedOut(effects);
    conditions.poll();
    leaderService.tasks.poll();
    if (replica.commit !== this.committed) this.committedTo(replica.commit);
    if (applyTo > 0) this.applyTo(applyTo);
    if (effects.reads.length > 0) for (const { id, index } of effects.reads) reads.answered(id, index);
    snapshots.carryOut(effects);
    if (effects.logReads.length > 0) this.readLog(effects.logReads);
  }

  private readLog(logReads: Effects['logReads']): void {
    const { replica, repairManager, driver } = this.parts;
    for (const { peer, from, maxEntries, maxBytes } of logReads) {
      repairManager.log.read(from, maxEntries, maxBytes).then(
        (blocks) => driver.input(() => replica.logRead(peer, from, blocks, driver.time())),
        (error: unknown) => this.failed(RaftError.from(error, 'RAFT_STORAGE_FAILED')),
      );
    }
  }

  applyTo(index: number): void {
    const { replica, applier } = this.parts;
    if (replica.installing === null) applier.applyTo(index);
  }

  event(event: ReplicaEvent): void {
    this.parts.events.handle(event);
  }

  failed(error: RaftError): void {
    this.parts.onFailure(error);
  }

  private committedTo(index: number): void {
    const { emitter, instrumentation, replica } = this.parts;
    // The indexes that a restored cluster has skipped have no entries, and must not be counted.
    const restoredIndex = replica.installing === null ? 0 : restoredIndexAt(replica.installing);
    const from = Math.max(this.committed + 1, restoredIndex);
    const { replayedTo } = replica.log;
    if (index > replayedTo) emitter.emit('log.committed', { from: Math.max(from, replayedTo + 1), to: index });
    instrumentation.committed(from, index);
    this.committed = index;
  }
}
