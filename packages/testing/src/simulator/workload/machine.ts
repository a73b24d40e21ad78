import type { AppliedEntry, EntryContext } from '@raft/core';
import type { Host } from '../model.js';
import type { SimulatedMachine, SimulatedProcess } from '../run.js';
import { type Command, Objects, type Query, type Value } from './objects.js';

export class InjectedSnapshotFailure extends Error {
  override message = 'the state machine could not read its own state, as asked';
}

interface Image {
  readonly index: number;
  readonly chain: number;
  readonly time: number;
  readonly wakeTime?: number | undefined;
  readonly hash: number;
  readonly objects: string;
}

/**
 * The state machine of one run of a node: the objects, and a hash of every applied command, so that any divergence is
 * permanent and detectable.
 */
export class Machine implements SimulatedMachine {
  protected objects = new Objects();
  /** The last entry applied or restored, and the hash of the history up to it. */
  lastIndex = 0;
  chain = 0;
  /** The cluster time of the last entry. */
  protected time = 0;
  protected wakeTime: number | undefined;
  readonly version: number;
  /** False on every third host, whose commands then wait for its snapshots. */
  readonly concurrentSnapshot: boolean;
  /** Version 1 knows of no versions. */
  readonly versionOf?: (command: Command) => number;
  /** A multi-step change is in progress; no reader may observe it. */
  private isChanging = false;

  constructor(
    protected readonly host: Host,
    private readonly run: SimulatedProcess,
  ) {
    this.version = run.applicationVersion;
    this.concurrentSnapshot = host.number % 3 !== 2;
    if (this.version > 1) this.versionOf = ({ since = 1 }) => since;
  }

  onVersionChange({ index, version }: EntryContext): void {
    const { hosts, plan, coverage } = this.host.world;
    coverage.versionChanges++;
    // Otherwise the members at the time of the proposal are not known.
    const isFixed = !plan.faults.includes('membership') && !hosts.some(({ wasHarmed }) => wasHarmed);
    const behind = isFixed ? hosts.find(({ highestVersion }) => highestVersion < version) : undefined;
    if (behind !== undefined) {
      this.host.world.violate('lowest version', `the version rose to ${version}, which ${behind.id} never had`);
    }
    this.controlled(index, version);
  }

  nextWakeTime(): number | undefined {
    return this.wakeTime;
  }

  onWake({ index, clusterTime }: EntryContext): void {
    const { world, id } = this.host;
    world.coverage.wakes++;
    if (!(clusterTime >= this.wakeTime!)) {
      world.violate('woken on time', `${id} was woken at ${clusterTime} ms, and had asked for ${this.wakeTime}`);
    }
    if (!this.run.dead) this.wakeTime = undefined;
    this.controlled(index, clusterTime);
  }

  /** A control entry is part of the history, like a command. */
  private controlled(index: number, value: number): void {
    if (this.run.dead) return;
    if (index <= this.lastIndex) {
      this.host.world.violate(
        'applied in order',
        `${this.host.id} applied entry ${index} after entry ${this.lastIndex}`,
      );
    }
    this.lastIndex = index;
    this.chain = Math.imul(this.chain ^ index, 0x9e3779b1) ^ Math.imul(value, 0x85ebca6b);
    this.host.watch.restored(this);
  }

  apply(entry: AppliedEntry<Command>): Value | boolean | Promise<Value | boolean> {
    const { host, run } = this;
    host.crashPoint('beforeApply');
    if (run.dead) return new Promise(() => {});
    const delay = host.applyDelay();
    if (delay === 0) return this.applyNow(entry);
    this.isChanging = true;
    return new Promise((resolve, reject) => {
      host.post(run, delay, () => {
        this.isChanging = false;
        try {
          resolve(this.applyNow(entry));
        } catch (error) {
          reject(error);
        }
      });
    });
  }

  private applyNow({ index, term, clusterTime, command, version = 1 }: AppliedEntry<Command>): Value | boolean {
    const { host, run } = this;
    const { world } = host;
    if (index <= this.lastIndex) {
      world.violate('applied in order', `${host.id} applied entry ${index} after entry ${this.lastIndex}`);
    }
    if (clusterTime < this.time) {
      world.violate(
        'cluster time',
        `${host.id} applied entry ${index} of ${clusterTime} ms after one of ${this.time} ms`,
      );
    }
    if ((command.since ?? 1) > version || version > this.version) {
      const what = `${host.id}, with version ${this.version}, applied a command of version ${command.since ?? 1} at version ${version}`;
      world.violate('application version', what);
    }
    this.time = clusterTime;
    if (command.id % 16 === 0 && world.plan.faults.includes('timers')) {
      this.wakeTime ??= clusterTime + (command.id % 7) * 500;
    }
    const result = this.objects.apply(command);
    this.keep(index, command, result);
    this.lastIndex = index;
    this.chain =
      Math.imul(this.chain ^ index, 0x9e3779b1) ^ Math.imul(command.id, 0x85ebca6b) ^ term ^ ((version - 1) << 20);
    this.chain = (this.chain ^ (this.chain >>> 15) ^ Math.imul(clusterTime, 0x27d4eb2f)) | 0;
    host.watch.applied(run, index, command.id);
    world.coverage.applies++;
    host.crashPoint('afterApply');
    if (command.op === 'refuse') {
      const { CommandRejected } = world.engine;
      throw new CommandRejected('refused, as asked', command.id);
    }
    return result;
  }

  /** Hook after a change, where a persistent state machine writes it to disk. */
  protected keep(_index: number, _command: Command, _result: Value | boolean): void {}

  state(): string {
    return this.objects.serialize();
  }

  query({ key }: Query): Value | Promise<Value> {
    const { host, run, lastIndex } = this;
    this.looked('a read');
    if (host.maxQueryMs === 0) return this.objects.get(key);
    host.world.coverage.slowQueries++;
    return new Promise((resolve) => {
      host.post(run, host.rng.between(0, host.maxQueryMs), () => {
        this.looked('a read');
        if (this.lastIndex !== lastIndex) {
          const what = `a read on ${host.id} began at entry ${lastIndex} and ended at entry ${this.lastIndex}`;
          host.world.violate('no torn read', what);
        }
        resolve(this.objects.get(key));
      });
    });
  }

  private looked(who: string): void {
    if (!this.isChanging || this.run.dead) return;
    this.host.world.violate('whole changes', `${who} on ${this.host.id} saw a partial change`);
  }

  snapshot(): AsyncIterable<Uint8Array> {
    this.looked('a snapshot');
    const { lastIndex: index, chain, time, wakeTime, objects } = this;
    const image: Image = { index, chain, time, wakeTime, hash: objects.hash, objects: objects.serialize() };
    return this.stream(Buffer.from(JSON.stringify(image)));
  }

  private async *stream(bytes: Buffer): AsyncGenerator<Uint8Array> {
    const { host, run } = this;
    const piece = host.world.plan.snapshotPieceBytes;
    for (let at = 0; at < bytes.length; at += piece) {
      const delay = host.snapshotDelay();
      if (delay > 0) await new Promise<void>((resolve) => host.post(run, delay, resolve));
      if (host.snapshotFails()) throw new InjectedSnapshotFailure();
      yield bytes.subarray(at, Math.min(bytes.length, at + piece));
    }
  }

  async restore(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
    const { host, run } = this;
    const parts: Uint8Array[] = [];
    this.isChanging = true;
    for await (const part of snapshot) parts.push(part);
    const delay = host.applyDelay();
    if (delay > 0) await new Promise<void>((resolve) => host.post(run, delay, resolve));
    const text = Buffer.concat(parts).toString('utf8');
    let image: Image;
    try {
      image = JSON.parse(text) as Image;
    } catch {
      host.world.violate('snapshot is whole', `${host.id} was given ${text.length} bytes that are no snapshot`);
      return;
    }
    this.isChanging = false;
    this.objects = Objects.parse(image.objects);
    this.time = image.time;
    this.wakeTime = image.wakeTime;
    this.lastIndex = image.index;
    this.chain = image.chain;
    if (this.objects.hash !== image.hash) {
      host.world.violate('snapshot is whole', `${host.id} restored a state with another hash than was captured`);
    }
    host.watch.restored(this);
  }
}
