import { CommandRejected, RaftError } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { bytesOf, cut } from './kv-machine.ts';
import { clock } from './virtual-clock.ts';

/** A state machine and its client without a node. The test sets the cluster time, and decides when a wake-up comes. */
export class LoneMap {
  machine = new KvStateMachine();
  index = 0;
  time = 0;
  date = 0;
  readonly kv = new KvClient(this, { clock });

  constructor({ isUpgraded = true, version = undefined } = {}) {
    if (version !== undefined) Object.assign(this.machine, { version });
    if (isUpgraded) this.upgrade();
  }

  upgrade(): void {
    this.machine.onVersionChange({ ...this.nextEntry(), previousVersion: 1 });
  }

  async apply(command) {
    const entry = this.nextEntry();
    try {
      return { value: this.machine.apply({ ...entry, command }), index: entry.index, term: 1 };
    } catch (error) {
      if (!(error instanceof CommandRejected)) throw error;
      throw new RaftError('RAFT_COMMAND_REJECTED', error.message, { details: { reason: error.reason } });
    }
  }

  applyMany(commands) {
    return Promise.allSettled(commands.map((command) => this.apply(command)));
  }

  async read(query) {
    return { value: await this.machine.query(query), index: this.index };
  }

  wakeAt(time: number): void {
    this.time = time;
    this.machine.onWake(this.nextEntry());
  }

  /** Continues on a new machine that has restored a snapshot of this one. */
  async restart(context = {}): Promise<void> {
    const snapshot = await bytesOf(this.machine.snapshot());
    this.machine = new KvStateMachine();
    await this.machine.restore(cut(snapshot), { index: this.index, ...context });
  }

  /** What a watch from that revision has to give now, in its batches. */
  batchesFrom(from: number, keys: object = { prefix: '' }) {
    const watcher = this.machine.openWatch(keys, { from, notify() {} });
    const batches = [watcher.take()];
    while (batches.at(-1).through !== undefined) batches.push(watcher.take());
    watcher.close();
    return batches;
  }

  async keys(range = {}, options = {}): Promise<string[]> {
    return (await all(this.kv.scan(range, options))).map(({ key }) => key);
  }

  private nextEntry() {
    return { index: ++this.index, term: 1, clusterTime: this.time, wallTime: this.date, version: this.machine.version };
  }
}

export async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const list: T[] = [];
  for await (const item of items) list.push(item);
  return list;
}

export const set = (key, value: unknown = 1, rest = {}) => ({ type: 'set', key, value, ...rest });
